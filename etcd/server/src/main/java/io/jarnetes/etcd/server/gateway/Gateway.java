package io.jarnetes.etcd.server.gateway;

import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import io.grpc.Metadata;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.jarnetes.etcd.rpc.MetadataKeys;
import io.jarnetes.etcd.rpc.wire.Framing;
import io.jarnetes.etcd.rpc.wire.Refusal;
import io.jarnetes.etcd.rpc.wire.Timeouts;
import io.jarnetes.etcd.server.exchange.Exchange;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.exchange.Reply;
import io.jarnetes.text.BadJsonException;
import io.jarnetes.text.JsonScanner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Answers requests below {@code /v3/} by calling the gRPC services. */
public final class Gateway {
    private static final String PREFIX = "/v3/";
    private static final String METADATA_PREFIX = "grpc-metadata-";

    private final List<ServerServiceDefinition> services;
    private final int maxMessageBytes;
    private final Dialect dialect;
    private volatile @Nullable Map<String, Method> methods;

    /** A method, and the types of its messages. */
    record Method(
            ServerMethodDefinition<?, ?> definition,
            Descriptors.Descriptor input,
            Descriptors.Descriptor output,
            boolean streamsRequests,
            boolean streamsResponses) {}

    /**
     * @param services with their interceptors
     * @param maxMessageBytes the largest size of a request in protobuf's format
     */
    public Gateway(List<ServerServiceDefinition> services, int maxMessageBytes, Dialect dialect) {
        this.services = services;
        this.dialect = dialect;
        this.maxMessageBytes = maxMessageBytes;
    }

    /** Begins to read a request. */
    public Exchange open(HttpRequestHead head) {
        return new GatewayExchange(this, request(head));
    }

    private GatewayRequest request(HttpRequestHead head) {
        String path = head.path().replaceFirst("^/v3beta/", PREFIX);
        Method method = methods().get(path);
        return new GatewayRequest(
                head.method(),
                path,
                head.headers(),
                new RequestBody(method == null ? null : method.input(), maxMessageBytes));
    }

    /** The largest size of a request in JSON, if it comes in one piece. */
    public int maxTextBytes() {
        return 2 * maxMessageBytes;
    }

    /**
     * Begins a call whose requests come as messages of a WebSocket.
     *
     * @return null if there is no such method; {@code reply} has then sent the error
     */
    public @Nullable GatewaySocket socket(HttpRequestHead head, Reply reply) {
        GatewayRequest request = request(head);
        Method method = methods().get(request.path());
        if (method == null) {
            dialect.notFound(reply);
            return null;
        }
        RequestText text = new RequestText(method, maxTextBytes(), reply.share());
        return new GatewaySocket(call(method, request, text, reply), text);
    }

    private Map<String, Method> methods() {
        Map<String, Method> known = methods;
        if (known == null) {
            Map<String, ServerMethodDefinition<?, ?>> definitions = new HashMap<>();
            for (ServerServiceDefinition service : services) {
                for (ServerMethodDefinition<?, ?> method : service.getMethods()) {
                    definitions.put(method.getMethodDescriptor().getFullMethodName(), method);
                }
            }
            Map<String, Method> found = new HashMap<>();
            GatewayRoutes.all()
                    .forEach((path, name) -> {
                        ServerMethodDefinition<?, ?> definition = definitions.get(name);
                        if (definition == null) {
                            throw new IllegalStateException("no service has " + name);
                        }
                        found.put(path, method(definition));
                    });
            known = found;
            methods = known;
        }
        return known;
    }

    private static Method method(ServerMethodDefinition<?, ?> definition) {
        var schema =
                (ProtoMethodDescriptorSupplier)
                        definition.getMethodDescriptor().getSchemaDescriptor();
        if (schema == null) {
            throw new IllegalStateException(definition.getMethodDescriptor() + " has no schema");
        }
        Descriptors.MethodDescriptor method = schema.getMethodDescriptor();
        return new Method(
                definition,
                method.getInputType(),
                method.getOutputType(),
                method.isClientStreaming(),
                method.isServerStreaming());
    }

    /**
     * Answers a request.
     *
     * @return the receiver of the client's later events; null if the response is already complete
     */
    @Nullable GatewayCall<?, ?> handle(GatewayRequest request, Reply reply) {
        Method method = methods().get(request.path());
        if (method == null) {
            dialect.notFound(reply);
            return null;
        }
        if (!request.method().equals("POST")) {
            dialect.wrongMethod(reply);
            return null;
        }
        String timeout = request.headers().getOrDefault("grpc-timeout", "");
        long nanos;
        try {
            nanos = Timeouts.parse(timeout);
        } catch (Refusal e) {
            dialect.fail(
                    reply,
                    Status.INVALID_ARGUMENT.withDescription("invalid grpc-timeout: " + timeout));
            return null;
        }
        var call =
                method.streamsRequests()
                        ? streamed(method, request, reply)
                        : single(method, request, reply);
        if (call != null && !timeout.isEmpty()) {
            call.limit(nanos);
        }
        return call;
    }

    private @Nullable GatewayCall<?, ?> single(Method method, GatewayRequest request, Reply reply) {
        DynamicMessage message;
        try {
            message = first(method.input(), request.body().text());
        } catch (BadJsonException e) {
            // The request is too large only if its end was dropped. Otherwise it is simply invalid.
            boolean cut = request.body().isEndless() && e.isIncomplete();
            dialect.fail(
                    reply,
                    cut
                            ? tooLarge(request.body().length())
                            : Status.INVALID_ARGUMENT.withDescription(e.getMessage()));
            return null;
        }
        long size = message.getSerializedSize() + request.body().cutBytes();
        if (size > maxMessageBytes) {
            dialect.fail(reply, tooLarge(size));
            return null;
        }
        return call(method, request, new GatewayCall.OneRequest(message), reply);
    }

    /** Handles a body that may contain several requests. */
    private @Nullable GatewayCall<?, ?> streamed(
            Method method, GatewayRequest request, Reply reply) {
        if (request.body().cutBytes() > 0) {
            new LineResponses(method.output(), reply, dialect)
                    .closed(tooLarge(size(method, request)));
            return null;
        }
        RequestText text = new RequestText(method, maxTextBytes(), reply.share());
        text.set(request.body().text());
        return call(method, request, text, reply);
    }

    /** The size that the first request would have in protobuf's format. */
    private static long size(Method method, GatewayRequest request) {
        RequestBody body = request.body();
        try {
            return first(method.input(), body.text()).getSerializedSize() + body.cutBytes();
        } catch (BadJsonException e) {
            return body.length();
        }
    }

    private static DynamicMessage first(Descriptors.Descriptor type, byte[] text)
            throws BadJsonException {
        int from = JsonScanner.skipSpace(text, 0);
        if (from == text.length) {
            return DynamicMessage.getDefaultInstance(type);
        }
        JsonScanner.end(text, from);
        return JsonRequests.parse(type, text, from);
    }

    private Status tooLarge(long size) {
        return Status.RESOURCE_EXHAUSTED.withDescription(Framing.tooLarge(size, maxMessageBytes));
    }

    private GatewayCall<?, ?> call(
            Method method, GatewayRequest request, GatewayCall.Requests requests, Reply reply) {
        GatewayCall.Responses responses =
                method.streamsResponses()
                        ? new LineResponses(method.output(), reply, dialect)
                        : new SingleResponse(method.output(), reply, dialect);
        return GatewayCall.start(
                method.definition(), metadata(request), reply, requests, responses);
    }

    /**
     * The call's metadata. Like upstream, forwards the token under its own name, and headers with
     * the prefix for metadata.
     */
    private static Metadata metadata(GatewayRequest request) {
        Metadata metadata = new Metadata();
        for (Metadata.Key<String> key : MetadataKeys.ALL) {
            String value = request.headers().get(METADATA_PREFIX + key.name());
            if (value == null && key.equals(MetadataKeys.AUTHORIZATION)) {
                value = request.headers().get(key.name());
            }
            if (value != null) {
                metadata.put(key, value);
            }
        }
        return metadata;
    }
}
