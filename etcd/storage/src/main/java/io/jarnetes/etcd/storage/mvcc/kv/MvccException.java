package io.jarnetes.etcd.storage.mvcc.kv;

import io.jarnetes.etcd.storage.backend.RefusedException;

/** A request that the store refuses; {@link #code} says which of upstream's errors it is. */
public final class MvccException extends RefusedException {
    private static final long serialVersionUID = 1L;

    /** The errors, with upstream's texts. */
    public enum Code {
        /** The revision lies below the compact revision. */
        COMPACTED("mvcc: required revision has been compacted"),
        /** The revision is not there yet. */
        FUTURE_REVISION("mvcc: required revision is a future revision"),
        /** The watched range can't contain any key. */
        EMPTY_WATCH_RANGE("mvcc: watcher range is empty"),
        /** The stream already has a watcher of this id. */
        DUPLICATE_WATCH_ID("mvcc: duplicate watch ID provided on the WatchStream"),
        /** The stream has no watcher of this id. */
        WATCHER_NOT_FOUND("mvcc: watcher does not exist");

        private final String text;

        Code(String text) {
            this.text = text;
        }

        /** Upstream's text. */
        public String text() {
            return text;
        }
    }

    private final Code code;

    public MvccException(Code code) {
        super(code.text());
        this.code = code;
    }

    public Code code() {
        return code;
    }
}
