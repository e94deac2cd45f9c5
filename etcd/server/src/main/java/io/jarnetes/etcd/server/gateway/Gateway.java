package io.jarnetes.etcd.server.gateway;

import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import io.grpc.Metadata;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.jarnetes.etcd.rpc.wire.Framing;
import io.jarnetes.etcd.rpc.wire.Refusal;
import io.jarnetes.etcd.rpc.wire.Timeouts;
import io.jarnetes.etcd.server.exchange.Exchange;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.exchange.Reply;
import io.jarnetes.text.BadJsonException;
import io.jarnetes.text.JsonScanner;
import java.nio.charset.StandardCharsets;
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
    public Gateway(List<ServerServiceDefinition> services, int maxMessageBytes) {
        this.services = services;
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
            fail(reply, Status.NOT_FOUND.withDescription("Not Found"));
            return null;
        }
        return new GatewaySocket(
                call(method, request, reply),
                method.input(),
                method.streamsRequests(),
                maxTextBytes());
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
    @Nullable GatewayClient handle(GatewayRequest request, Reply reply) {
        Method method = methods().get(request.path());
        if (method == null) {
            fail(reply, Status.NOT_FOUND.withDescription("Not Found"));
            return null;
        }
        if (!request.method().equals("POST")) {
            fail(reply, Status.UNIMPLEMENTED.withDescription("Method Not Allowed"));
            return null;
        }
        String timeout = request.headers().getOrDefault("grpc-timeout", "");
        long nanos;
        try {
            nanos = Timeouts.parse(timeout);
        } catch (Refusal e) {
            fail(
                    reply,
                    Status.INVALID_ARGUMENT.withDescription("invalid grpc-timeout: " + timeout));
            return null;
        }
        GatewayClient client =
                method.streamsRequests()
                        ? streamed(method, request, reply)
                        : single(method, request, reply);
        if (client != null && !timeout.isEmpty()) {
            client.limit(reply, nanos);
        }
        return client;
    }

    private @Nullable GatewayClient single(Method method, GatewayRequest request, Reply reply) {
        DynamicMessage message;
        try {
            message = first(method.input(), request.body().text());
        } catch (BadJsonException e) {
            // The request is too large only if its end was dropped. Otherwise it is simply invalid.
            boolean cut = request.body().isEndless() && e.isIncomplete();
            fail(
                    reply,
                    cut
                            ? tooLarge(request.body().length())
                            : Status.INVALID_ARGUMENT.withDescription(e.getMessage()));
            return null;
        }
        long size = message.getSerializedSize() + request.body().cutBytes();
        if (size > maxMessageBytes) {
            fail(reply, tooLarge(size));
            return null;
        }
        GatewayClient client = call(method, request, reply);
        client.call().send(message);
        client.call().halfClose();
        return client;
    }

    /**
     * Handles a body that may contain several requests. Like upstream, stops at the first invalid
     * one without an error.
     */
    private @Nullable GatewayClient streamed(Method method, GatewayRequest request, Reply reply) {
        if (request.body().cutBytes() > 0) {
            new LineResponses(method.output(), reply).closed(tooLarge(size(method, request)));
            return null;
        }
        GatewayClient client = call(method, request, reply);
        byte[] text = request.body().text();
        try {
            int at = JsonScanner.skipSpace(text, 0);
            while (at < text.length) {
                int end = JsonScanner.end(text, at);
                client.call().send(JsonRequests.parse(method.input(), text, at));
                at = JsonScanner.skipSpace(text, end);
            }
        } catch (BadJsonException e) {
            // The stream continues with the earlier requests.
        }
        client.call().halfClose();
        return client;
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

    private static GatewayClient call(Method method, GatewayRequest request, Reply reply) {
        GatewayCall.Responses responses =
                method.streamsResponses()
                        ? new LineResponses(method.output(), reply)
                        : new SingleResponse(method.output(), reply);
        return new GatewayClient(
                GatewayCall.start(method.definition(), metadata(request), reply, responses),
                responses);
    }

    /**
     * The call's metadata. Like upstream, forwards the token under its own name, and headers with
     * the prefix for metadata.
     */
    private static Metadata metadata(GatewayRequest request) {
        Metadata metadata = new Metadata();
        request.headers()
                .forEach((name, value) -> {
                    boolean prefixed = name.startsWith(METADATA_PREFIX);
                    if ((prefixed || name.equals("authorization")) && !name.endsWith("-bin")) {
                        String key = prefixed ? name.substring(METADATA_PREFIX.length()) : name;
                        metadata.put(Metadata.Key.of(key, Metadata.ASCII_STRING_MARSHALLER), value);
                    }
                });
        return metadata;
    }

    static void fail(Reply reply, Status status) {
        reply.whole(
                HttpStatuses.of(status.getCode()),
                HttpStatuses.headers(status),
                JsonResponses.error(status.getCode().value(), text(status), false)
                        .getBytes(StandardCharsets.UTF_8));
    }

    static String text(Status status) {
        return status.getDescription() == null ? "" : status.getDescription();
    }
}
