package io.jarnetes.etcd.rpc;

import io.grpc.Status;
import io.netty.handler.codec.http.HttpResponseStatus;

/** The other side has sent something that ends its call with an error. */
public final class Refusal extends Exception {
    private static final long serialVersionUID = 1;

    private final Status.Code code;
    private final int httpStatus;

    public Refusal(Status status, String why) {
        this(status, why, HttpResponseStatus.OK);
    }

    /** For a request that isn't gRPC, whose client looks only at the status of HTTP. */
    public Refusal(Status status, String why, HttpResponseStatus httpStatus) {
        super(why, null, false, false);
        this.code = status.getCode();
        this.httpStatus = httpStatus.code();
    }

    public Status status() {
        return code.toStatus().withDescription(getMessage());
    }

    public int httpStatus() {
        return httpStatus;
    }
}
