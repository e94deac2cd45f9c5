package io.jarnetes.etcd.access.client;

import io.jarnetes.etcd.access.rpc.RpcException;
import io.jarnetes.etcd.rpc.wire.Code;

/** A call failed; the message is that of upstream's client. */
public final class ClientException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean unavailable;
    private final boolean unanswered;
    private final String explanation;

    ClientException(String text, boolean unavailable) {
        this(text, unavailable, unavailable, text);
    }

    private ClientException(
            String text, boolean unavailable, boolean unanswered, String explanation) {
        super(text, null, false, false);
        this.unavailable = unavailable;
        this.unanswered = unanswered;
        this.explanation = explanation;
    }

    /** Translates the failure of a call. */
    public static ClientException of(RpcException failure) {
        boolean unavailable = failure.code() == Code.UNAVAILABLE;
        boolean late = failure.code() == Code.DEADLINE_EXCEEDED;
        return new ClientException(
                text(failure),
                unavailable,
                unavailable || late || failure.code() == Code.CANCELED,
                late ? failure.description() : text(failure));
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

    /** Whether a member has answered, but refuses the call, as it does without a login. */
    public boolean isRefusal() {
        return !unanswered;
    }

    /** Like {@link #text}, but a time-out says why no connection could be made. */
    public String explanation() {
        return explanation;
    }

    /** The text of upstream's client. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
