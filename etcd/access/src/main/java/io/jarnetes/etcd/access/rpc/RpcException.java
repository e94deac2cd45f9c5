package io.jarnetes.etcd.access.rpc;

import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.rpc.wire.Refusal;

/** A call ended with another status than OK; the message is the status's description. */
public final class RpcException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final Code code;
    private final boolean unseen;

    public RpcException(Code code, String description) {
        this(code, description, false);
    }

    private RpcException(Code code, String description, boolean unseen) {
        super(description, null, false, false);
        this.code = code;
        this.unseen = unseen;
    }

    public RpcException(Refusal refusal) {
        this(refusal.code(), refusal.description());
    }

    /** For a call that the member hasn't acted on. */
    static RpcException unseen(Refusal refusal) {
        return new RpcException(refusal.code(), refusal.description(), true);
    }

    /** Whether it is certain that the member hasn't acted, so that even a write may be repeated. */
    public boolean isUnseen() {
        return unseen;
    }

    public Code code() {
        return code;
    }

    /** The status's description. */
    public String description() {
        return String.valueOf(getMessage());
    }

    /** The status as grpc-go prints it. */
    public String text() {
        return "rpc error: code = " + code.text() + " desc = " + description();
    }
}
