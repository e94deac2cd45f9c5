package io.jarnetes.etcd.server.grpc;

import io.grpc.Status;
import io.netty.handler.codec.http.HttpResponseStatus;

/** The client has sent something that ends its call with an error. */
final class Refusal extends Exception {
    private static final long serialVersionUID = 1;

    private final Status.Code code;
    private final int httpStatus;

    Refusal(Status status, String why) {
        this(status, why, HttpResponseStatus.OK);
    }

    /** For a request that isn't gRPC, whose client looks only at the status of HTTP. */
    Refusal(Status status, String why, HttpResponseStatus httpStatus) {
        super(why, null, false, false);
        this.code = status.getCode();
        this.httpStatus = httpStatus.code();
    }

    Status status() {
        return code.toStatus().withDescription(getMessage());
    }

    int httpStatus() {
        return httpStatus;
    }
}
