package io.jarnetes.kubeclient;

/** The thread was interrupted while it waited, because its owner is closing. */
public final class StoppedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public StoppedException() {
        super("stopped");
    }
}
