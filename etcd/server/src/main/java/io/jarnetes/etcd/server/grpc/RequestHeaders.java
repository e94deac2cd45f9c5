package io.jarnetes.etcd.server.grpc;

import io.grpc.Metadata;
import io.jarnetes.etcd.proto.MetadataNames;
import io.jarnetes.etcd.rpc.MetadataKeys;
import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.rpc.wire.ContentType;
import io.jarnetes.etcd.rpc.wire.HeaderSink;
import io.jarnetes.etcd.rpc.wire.Refusal;
import io.jarnetes.etcd.rpc.wire.Timeouts;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The headers of the call that a connection has read last. */
final class RequestHeaders implements HeaderSink {
    private static final int USUAL_FIELDS = 32;

    /** Names and values in turn. */
    private List<CharSequence> fields = new ArrayList<>();

    private Metadata metadata = new Metadata();
    private int metadataBytes;

    private String path = "";
    private String method = "";
    private String contentType = "";
    private String encoding = "";
    private String timeout = "";

    @Override
    public void clear() {
        if (fields.size() > USUAL_FIELDS) {
            fields = new ArrayList<>();
        }
        fields.clear();
        metadataBytes = 0;
        metadata = new Metadata();
        path = method = contentType = encoding = timeout = "";
    }

    @Override
    public void add(CharSequence name, CharSequence value) {
        fields.add(name);
        fields.add(value);
        switch (name.toString()) {
            case ":path" -> path = value.toString();
            case ":method" -> method = value.toString();
            case "content-type" -> contentType = value.toString();
            case "grpc-encoding" -> encoding = value.toString();
            case Timeouts.HEADER -> timeout = value.toString();
            case MetadataNames.TOKEN -> keep(MetadataKeys.TOKEN, value);
            case MetadataNames.AUTHORIZATION -> keep(MetadataKeys.AUTHORIZATION, value);
            case MetadataNames.HAS_LEADER -> keep(MetadataKeys.HAS_LEADER, value);
            case MetadataNames.CLIENT_API_VERSION -> keep(MetadataKeys.CLIENT_API_VERSION, value);
            case MetadataNames.GATEWAY -> keep(MetadataKeys.GATEWAY, value);
            default -> {}
        }
    }

    /** Like in upstream, the first value counts. */
    private void keep(Metadata.Key<String> key, CharSequence value) {
        if (!metadata.containsKey(key)) {
            metadata.put(key, value.toString());
            metadataBytes += value.length();
        }
    }

    int metadataBytes() {
        return metadataBytes;
    }

    boolean isGrpc() {
        return ContentType.isGrpc(contentType);
    }

    /** The headers as those of a request that isn't gRPC. */
    HttpRequestHead http(ChannelPipeline pipeline) throws Refusal {
        List<Map.Entry<String, String>> all = new ArrayList<>();
        for (int i = 0; i < fields.size(); i += 2) {
            String name = fields.get(i).toString();
            all.add(
                    Map.entry(
                            name.equals(":authority") ? "host" : name,
                            fields.get(i + 1).toString()));
        }
        try {
            return HttpRequestHead.of(method, path, all, pipeline);
        } catch (IllegalArgumentException e) {
            throw new Refusal(
                    Code.INVALID_ARGUMENT,
                    "invalid URL escape",
                    HttpResponseStatus.BAD_REQUEST.code());
        }
    }

    /**
     * @throws Refusal with Go's text, unless this is a gRPC call in an encoding that we can read
     */
    void check() throws Refusal {
        if (!isGrpc()) {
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
