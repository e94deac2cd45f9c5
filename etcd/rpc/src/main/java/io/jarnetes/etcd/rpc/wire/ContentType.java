package io.jarnetes.etcd.rpc.wire;

/** The content type of gRPC's requests and responses. */
public final class ContentType {
    public static final String GRPC = "application/grpc";

    private ContentType() {}

    public static boolean isGrpc(String type) {
        return type.equals(GRPC) || type.startsWith(GRPC + "+") || type.startsWith(GRPC + ";");
    }
}
