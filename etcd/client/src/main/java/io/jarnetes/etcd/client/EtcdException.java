package io.jarnetes.etcd.client;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.jarnetes.etcd.rpc.wire.Code;
import java.util.Locale;

/** The failure of a call, reported by a member or by the connection to it. */
public final class EtcdException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Code code;

    public EtcdException(Code code, String message) {
        super(message);
        this.code = code;
    }

    EtcdException(Status status) {
        super(describe(status), status.getCause());
        this.code = Code.of(status.getCode().value());
    }

    /** The code; {@link Code#UNAVAILABLE} and {@link Code#DEADLINE_EXCEEDED} may be temporary. */
    public Code code() {
        return code;
    }

    /** Whether the requested revision is compacted ("mvcc: required revision ..."). */
    public boolean isCompacted() {
        return code == Code.OUT_OF_RANGE && String.valueOf(getMessage()).contains("compacted");
    }

    static EtcdException of(Throwable failure) {
        return switch (failure) {
            case EtcdException known -> known;
            case StatusRuntimeException status -> new EtcdException(status.getStatus());
            case StatusException status -> new EtcdException(status.getStatus());
            default -> new EtcdException(Status.fromThrowable(failure));
        };
    }

    private static String describe(Status status) {
        String description = status.getDescription();
        if (description != null && !description.isEmpty()) {
            return description;
        }
        Throwable cause = status.getCause();
        return status.getCode().name().toLowerCase(Locale.ROOT).replace('_', ' ')
                + (cause == null ? "" : ": " + cause);
    }
}
