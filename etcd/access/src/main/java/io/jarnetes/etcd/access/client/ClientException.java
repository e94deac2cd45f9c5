package io.jarnetes.etcd.access.client;

import io.jarnetes.etcd.access.rpc.RpcException;
import io.jarnetes.etcd.rpc.wire.Code;

/** A call failed; the message is that of upstream's client. */
public final class ClientException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean unavailable;

    ClientException(String text, boolean unavailable) {
        super(text, null, false, false);
        this.unavailable = unavailable;
    }

    /** Translates the failure of a call. */
    public static ClientException of(RpcException failure) {
        return new ClientException(text(failure), failure.code() == Code.UNAVAILABLE);
    }

    /**
     * The text of a failure. etcd's own errors, which are recognized by their text, are shown
     * alone; others together with the status.
     */
    private static String text(RpcException failure) {
        if (failure.description().startsWith("etcdserver: ")) {
            return failure.description();
        }
        return switch (failure.code()) {
            case DEADLINE_EXCEEDED -> "context deadline exceeded";
            case CANCELED -> "context canceled";
            default -> failure.text();
        };
    }

    /** Whether the member or its leader was missing, so that a later call may succeed. */
    public boolean isUnavailable() {
        return unavailable;
    }

    /** The text of upstream's client. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
