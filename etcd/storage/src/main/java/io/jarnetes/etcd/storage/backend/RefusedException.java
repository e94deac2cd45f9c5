package io.jarnetes.etcd.storage.backend;

/** A request that a store refuses. It is an ordinary answer, so it has no stack trace. */
public abstract class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    protected RefusedException(String text) {
        super(text, null, true, false);
    }
}
