package io.jarnetes.etcd.ctl.rpc;

import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.rpc.wire.Refusal;

/** A call ended with another status than OK; the message is the status's description. */
public final class RpcException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final Code code;

    public RpcException(Code code, String description) {
        super(description, null, false, false);
        this.code = code;
    }

    public RpcException(Refusal refusal) {
        this(refusal.code(), refusal.description());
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
