package io.jarnetes.etcd.server.grpc;

import io.grpc.Metadata;
import io.jarnetes.etcd.proto.MetadataNames;
import io.jarnetes.etcd.rpc.MetadataKeys;
import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.rpc.wire.ContentType;
import io.jarnetes.etcd.rpc.wire.HeaderSink;
import io.jarnetes.etcd.rpc.wire.Refusal;
import io.jarnetes.etcd.rpc.wire.Timeouts;
import io.netty.handler.codec.http.HttpResponseStatus;

/** The headers of the call that a connection has read last. */
final class RequestHeaders implements HeaderSink {
    private Metadata metadata = new Metadata();

    private String path = "";
    private String method = "";
    private String contentType = "";
    private String encoding = "";
    private String timeout = "";

    @Override
    public void clear() {
        metadata = new Metadata();
        path = method = contentType = encoding = timeout = "";
    }

    @Override
    public void add(CharSequence name, CharSequence value) {
        switch (name.toString()) {
            case ":path" -> path = value.toString();
            case ":method" -> method = value.toString();
            case "content-type" -> contentType = value.toString();
            case "grpc-encoding" -> encoding = value.toString();
            case Timeouts.HEADER -> timeout = value.toString();
            case MetadataNames.TOKEN -> metadata.put(MetadataKeys.TOKEN, value.toString());
            case MetadataNames.AUTHORIZATION ->
                    metadata.put(MetadataKeys.AUTHORIZATION, value.toString());
            case MetadataNames.HAS_LEADER ->
                    metadata.put(MetadataKeys.HAS_LEADER, value.toString());
            case MetadataNames.CLIENT_API_VERSION ->
                    metadata.put(MetadataKeys.CLIENT_API_VERSION, value.toString());
            default -> {}
        }
    }

    /**
     * @throws Refusal with Go's text, unless this is a gRPC call in an encoding that we can read
     */
    void check() throws Refusal {
        if (!ContentType.isGrpc(contentType)) {
            throw new Refusal(
                    Code.INVALID_ARGUMENT,
                    "invalid gRPC request content-type \"" + contentType + "\"",
                    HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE.code());
        }
        if (!method.equals("POST")) {
            throw new Refusal(
                    Code.INTERNAL,
                    "Received a HEADERS frame with :method \"" + method + "\" which should be POST",
                    HttpResponseStatus.METHOD_NOT_ALLOWED.code());
        }
        if (!encoding.isEmpty() && !encoding.equals("identity") && !isGzip()) {
            throw new Refusal(
                    Code.UNIMPLEMENTED,
                    "grpc: Decompressor is not installed for grpc-encoding \"" + encoding + "\"");
        }
    }

    String path() {
        return path;
    }

    boolean isGzip() {
        return encoding.equals("gzip");
    }

    /** The headers that etcd's services read. */
    Metadata metadata() {
        return metadata;
    }

    /** How long the client waits for the call, or {@link Timeouts#NEVER}. */
    long timeoutNanos() throws Refusal {
        return Timeouts.parse(timeout);
    }
}
