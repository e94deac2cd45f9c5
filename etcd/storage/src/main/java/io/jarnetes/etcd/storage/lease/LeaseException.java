package io.jarnetes.etcd.storage.lease;

import io.jarnetes.etcd.storage.backend.RefusedException;

/** A lease request that is refused; {@link #code} says which of upstream's errors it is. */
public final class LeaseException extends RefusedException {
    private static final long serialVersionUID = 1L;

    /** The errors, with upstream's texts. */
    public enum Code {
        NOT_PRIMARY("not a primary lessor"),
        NOT_FOUND("lease not found"),
        EXISTS("lease already exists"),
        TTL_TOO_LARGE("too large lease TTL"),
        /** The lease has expired but isn't revoked yet; upstream makes the caller wait for that. */
        EXPIRED("lease expired");

        private final String text;

        Code(String text) {
            this.text = text;
        }

        /** The text of upstream's lessor. */
        public String text() {
            return text;
        }
    }

    private final Code code;

    LeaseException(Code code) {
        super(code.text());
        this.code = code;
    }

    public Code code() {
        return code;
    }
}
