package io.jarnetes.etcd.rpc;

import io.grpc.Status;
import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.rpc.wire.Refusal;

/** Converts between our statuses and grpc-java's. */
public final class GrpcStatus {
    private GrpcStatus() {}

    public static Status of(Refusal refusal) {
        Status status = Status.fromCodeValue(refusal.code().number());
        return refusal.description().isEmpty()
                ? status
                : status.withDescription(refusal.description());
    }

    /** The name of a code as Go's gRPC prints it. */
    public static String goName(Status.Code code) {
        return Code.of(code.value()).text();
    }
}
