package io.jarnetes.etcd.access.reader;

import org.jspecify.annotations.Nullable;

/** A store can't be read. */
public final class ReadException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public enum Reason {
        COMPACTED,
        FUTURE_REVISION,
        DAMAGED,
        UNAVAILABLE
    }

    private final Reason reason;

    /**
     * @param text the error, in etcd's words if it is one of etcd's
     */
    public ReadException(@Nullable String text) {
        super(text, null, false, false);
        if (String.valueOf(text).endsWith("has been compacted")) {
            reason = Reason.COMPACTED;
        } else {
            reason =
                    String.valueOf(text).endsWith("a future revision")
                            ? Reason.FUTURE_REVISION
                            : Reason.UNAVAILABLE;
        }
    }

    ReadException(Reason reason, String text) {
        super(text, null, false, false);
        this.reason = reason;
    }

    /** Returns only if the read failed because etcd's user lacks a permission. */
    public void rethrowUnlessDenied() {
        if (!String.valueOf(getMessage()).endsWith("permission denied")) {
            throw this;
        }
    }

    public Reason reason() {
        return reason;
    }
}
