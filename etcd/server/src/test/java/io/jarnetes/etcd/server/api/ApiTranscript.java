package io.jarnetes.etcd.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.jarnetes.etcd.proto.etcdserverpb.RpcProto;
import io.jarnetes.etcd.proto.v3electionpb.V3ElectionProto;
import io.jarnetes.etcd.proto.v3lockpb.V3LockProto;
import io.jarnetes.etcd.rpc.MetadataKeys;
import io.jarnetes.etcd.server.TestCluster;
import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Runs the commands of a transcript on one member:
 *
 * <ul>
 *   <li>{@code [NAME=VALUE] METHOD REQUEST -> VARIABLE=FIELD} makes a call, with that metadata, and
 *       stores a field of the response, which is shown as {@code $VARIABLE} from then on;
 *   <li>{@code open NAME METHOD [TOKEN]} begins a stream, {@code send NAME REQUEST} sends, {@code
 *       recv NAME N} waits for N messages or the end, {@code half NAME} closes the sending side;
 *   <li>{@code http METHOD PATH} sends an HTTP request; {@code metrics PREFIX} shows the names and
 *       types of metrics with that prefix;
 *   <li>{@code v2 [USER:PASSWORD] METHOD PATH FORM} calls API version 2; {@code v2begin NAME PATH}
 *       begins a watch, and {@code v2end NAME} shows its events;
 *   <li>{@code wsopen NAME PATH} opens a WebSocket, {@code wssend NAME BODY} sends a message,
 *       {@code wsrecv NAME N} waits for N messages;
 *   <li>{@code json PATH BODY} calls the JSON gateway, {@code lines N PATH BODY} shows the first
 *       lines of a stream; {@code b64{TEXT}} in a body is that text in base64.
 * </ul>
 *
 * Requests and responses are in protobuf's text format. Only the revision of a header is shown, and
 * only the errors of a status; the member's id and URLs are {@code SELF}, {@code PEER} and {@code
 * CLIENT}, also in requests.
 */
public final class ApiTranscript implements AutoCloseable {
    /** Plays one file. */
    @FunctionalInterface
    public interface Player {
        void play(Path file) throws Exception;
    }

    private static final int MAX_MESSAGE_BYTES = 64 << 20;
    private static final long DEADLINE_SECONDS = 15;
    private static final Pattern CALL =
            Pattern.compile("(?:\\[(\\w+)=([^\\]]*)] )?(\\w+)(?: (.*?))?(?: -> (\\w+)=(\\w+))?");
    private static final Pattern BASE64 = Pattern.compile("b64\\{([^}]*)}");
    private static final Pattern VERSION = Pattern.compile(".*-(3\\.\\d+)\\.txt");
    private static final Pattern BIG = Pattern.compile("x\\{(\\d+)}");

    private final ManagedChannel channel;
    private final Map<String, MethodDescriptor> methods = new HashMap<>();
    private final Map<String, String> shown = new HashMap<>();
    private final Map<String, TranscriptStream> streams = new HashMap<>();
    private final Map<String, SocketCall> sockets = new HashMap<>();
    private final V2Calls v2;

    /** The version that a file is for, which is at the end of its name: {@code NAME-3.7.txt}. */
    public static String version(Path file) {
        Matcher name = VERSION.matcher(file.getFileName().toString());
        return name.matches() ? name.group(1) : "3.6";
    }

    /** Checks that the first member of a cluster answers as the file says. */
    public static void check(Path file, TestCluster cluster) throws Exception {
        List<String> expected = Files.readAllLines(file);
        try (ApiTranscript transcript =
                new ApiTranscript(
                        cluster.endpoints().getFirst(),
                        cluster.config(0).urls().listenPeer().getFirst().toString())) {
            assertThat(String.join("\n", transcript.replay(expected)))
                    .isEqualTo(String.join("\n", expected));
        }
    }

    /** One test for each transcript of a module, such as {@code etcd/server}. */
    public static Stream<DynamicTest> tests(String module, Player player) throws IOException {
        try (Stream<Path> files = Files.list(Checkout.path(module + "/src/test/testdata/api"))) {
            return files.sorted().toList().stream()
                    .map(file ->
                            DynamicTest.dynamicTest(
                                    file.getFileName().toString(), () -> player.play(file)));
        }
    }

    /**
     * @param client the member's client URL
     * @param peer the member's peer URL
     */
    public ApiTranscript(URI client, String peer) throws TextFormat.ParseException {
        channel =
                NettyChannelBuilder.forAddress(client.getHost(), client.getPort())
                        .usePlaintext()
                        .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                        .build();
        for (FileDescriptor file :
                List.of(
                        RpcProto.getDescriptor(),
                        V3ElectionProto.getDescriptor(),
                        V3LockProto.getDescriptor())) {
            for (ServiceDescriptor service : file.getServices()) {
                service.getMethods().forEach(method -> methods.put(method.getName(), method));
            }
        }
        shown.put("PEER", peer);
        shown.put("CLIENT", client.toString());
        v2 = new V2Calls(client);
        Message status = unary(method("Status"), "", new Metadata());
        Message header = (Message) status.getField(field(status, "header"));
        long self = (long) header.getField(field(header, "member_id"));
        shown.put("SELF", Long.toUnsignedString(self));
        shown.put("HEXID", Long.toHexString(self));
    }

    /** Runs a line; returns its output. */
    public List<String> run(String line) throws TextFormat.ParseException {
        String[] words = line.split(" ", 3);
        String rest = words.length > 2 ? words[2] : "";
        return switch (words[0]) {
            case "open" -> {
                streams.put(words[1], open(rest.split(" ")));
                yield List.of();
            }
            case "send" -> {
                TranscriptStream stream = stream(words[1]);
                stream.send(parse(stream.method(), rest));
                yield List.of();
            }
            case "half" -> {
                stream(words[1]).half();
                yield List.of();
            }
            case "recv" ->
                    stream(words[1]).receive(Integer.parseInt(rest)).stream()
                            .map(this::text)
                            .toList();
            case "http" -> http(words[1], rest);
            case "v2" -> {
                List<String> answer = v2.call(words[1], meant(rest));
                if (rest.contains("/v2/members")) {
                    awaitMembershipSettled(new Metadata());
                }
                yield answer.stream().map(this::named).toList();
            }
            case "v2begin" -> {
                v2.begin(words[1], meant(rest));
                yield List.of();
            }
            case "wsopen" -> {
                sockets.put(words[1], new SocketCall(shown.get("CLIENT") + meant(rest)));
                yield List.of();
            }
            case "wssend" -> {
                socket(words[1]).send(encoded(rest));
                yield List.of();
            }
            case "wsrecv" ->
                    socket(words[1]).receive(Integer.parseInt(rest)).stream()
                            .map(this::named)
                            .toList();
            case "v2end" -> v2.end(words[1]).stream().map(this::named).toList();
            case "json" -> json(words[1], rest, 0);
            case "lines" -> {
                String[] call = rest.split(" ", 2);
                yield json(call[0], call[1], Integer.parseInt(words[1]));
            }
            case "metrics" -> metrics(words[1]);
            default -> List.of(call(line));
        };
    }

    private TranscriptStream open(String[] words) {
        Metadata headers = new Metadata();
        if (words.length > 1) {
            headers.put(MetadataKeys.TOKEN, meant(words[1]));
        }
        return new TranscriptStream(
                ClientInterceptors.intercept(
                        channel, MetadataUtils.newAttachHeadersInterceptor(headers)),
                descriptor(method(words[0])));
    }

    private SocketCall socket(String name) {
        return Objects.requireNonNull(sockets.get(name), name);
    }

    private String encoded(String body) {
        String large = BIG.matcher(body).replaceAll(m -> "x".repeat(Integer.parseInt(m.group(1))));
        return meant(
                BASE64.matcher(large)
                        .replaceAll(m ->
                                Base64.getEncoder()
                                        .encodeToString(
                                                m.group(1).getBytes(StandardCharsets.UTF_8))));
    }

    private List<String> json(String path, String body, int lines) {
        try {
            return JsonCalls.post(shown.get("CLIENT") + path, encoded(body), lines).stream()
                    .map(this::named)
                    .toList();
        } catch (IOException e) {
            return List.of(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for an answer", e);
        }
    }

    private List<String> http(String method, String path) {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(shown.get("CLIENT") + path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> answer =
                    client.send(request, HttpResponse.BodyHandlers.ofString());
            List<String> lines = new ArrayList<>();
            StringBuilder first = new StringBuilder("" + answer.statusCode());
            for (String name :
                    List.of("Content-Type", "Allow", "Location", "Access-Control-Allow-Methods")) {
                answer.headers()
                        .firstValue(name)
                        .ifPresent(value -> first.append(", ").append(name + ": " + value));
            }
            lines.add(first.toString());
            boolean json = first.toString().contains("application/json");
            answer.body().lines().map(l -> json ? JsonCalls.plain(l) : l).forEach(lines::add);
            return lines;
        } catch (IOException e) {
            return List.of(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for an answer", e);
        }
    }

    /** The metric families whose names begin with this prefix, with their types. */
    private List<String> metrics(String prefix) {
        return http("GET", "/metrics").stream()
                .filter(line -> line.startsWith("# TYPE " + prefix))
                .map(line -> line.substring("# TYPE ".length()))
                .sorted()
                .toList();
    }

    private TranscriptStream stream(String name) {
        return Objects.requireNonNull(streams.get(name), name);
    }

    private MethodDescriptor method(String name) {
        return Objects.requireNonNull(methods.get(name), name);
    }

    private String call(String line) throws TextFormat.ParseException {
        Matcher parts = CALL.matcher(line);
        if (!parts.matches()) {
            throw new IllegalArgumentException("no call: " + line);
        }
        Metadata metadata = new Metadata();
        if (parts.group(1) != null) {
            metadata.put(
                    Metadata.Key.of(parts.group(1), Metadata.ASCII_STRING_MARSHALLER),
                    meant(parts.group(2)));
        }
        try {
            String request = parts.group(4) == null ? "" : parts.group(4);
            Message answer = unary(method(parts.group(3)), request, metadata);
            if (parts.group(5) != null) {
                Object value = inner(answer, parts.group(6));
                shown.put(
                        "$" + parts.group(5),
                        value instanceof Long n ? Long.toUnsignedString(n) : String.valueOf(value));
            }
            return text(answer);
        } catch (StatusRuntimeException e) {
            return text(e);
        } finally {
            if (parts.group(3).startsWith("Member")) {
                awaitMembershipSettled(metadata);
            }
        }
    }

    /**
     * Before 3.6, upstream answers a membership change, even a refused one, slightly before it
     * accepts the next, and silently drops one that comes too early. A read through Raft is
     * answered only after that moment.
     */
    private void awaitMembershipSettled(Metadata metadata) throws TextFormat.ParseException {
        try {
            unary(method("Range"), "key: \"settled\"", metadata);
        } catch (StatusRuntimeException e) {
            // A caller that may not read couldn't change the members either.
        }
    }

    /** The field of the message, or of the first message in it that has it. */
    private static Object inner(Message message, String name) {
        FieldDescriptor field = message.getDescriptorForType().findFieldByName(name);
        return field != null
                ? message.getField(field)
                : inner((Message) message.getField(field(message, "member")), name);
    }

    private Message unary(MethodDescriptor method, String request, Metadata metadata)
            throws TextFormat.ParseException {
        return ClientCalls.blockingUnaryCall(
                io.grpc.ClientInterceptors.intercept(
                        channel, MetadataUtils.newAttachHeadersInterceptor(metadata)),
                descriptor(method),
                CallOptions.DEFAULT.withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS),
                parse(method, request));
    }

    private static io.grpc.MethodDescriptor<DynamicMessage, DynamicMessage> descriptor(
            MethodDescriptor method) {
        return io.grpc.MethodDescriptor.<DynamicMessage, DynamicMessage>newBuilder()
                .setType(
                        method.isServerStreaming()
                                ? method.isClientStreaming()
                                        ? MethodType.BIDI_STREAMING
                                        : MethodType.SERVER_STREAMING
                                : MethodType.UNARY)
                .setFullMethodName(method.getService().getFullName() + "/" + method.getName())
                .setRequestMarshaller(
                        ProtoUtils.marshaller(
                                DynamicMessage.getDefaultInstance(method.getInputType())))
                .setResponseMarshaller(
                        ProtoUtils.marshaller(
                                DynamicMessage.getDefaultInstance(method.getOutputType())))
                .setSchemaDescriptor(method)
                .build();
    }

    private DynamicMessage parse(MethodDescriptor method, String text)
            throws TextFormat.ParseException {
        DynamicMessage.Builder request = DynamicMessage.newBuilder(method.getInputType());
        String large =
                BIG.matcher(meant(text)).replaceAll(m -> "x".repeat(Integer.parseInt(m.group(1))));
        TextFormat.merge(large, request);
        return request.build();
    }

    /** Replaces the names in a request with their values. */
    private String meant(String text) {
        String meant = text;
        for (Map.Entry<String, String> name : shown.entrySet()) {
            meant = meant.replace(name.getKey(), name.getValue());
        }
        return meant;
    }

    private String text(Object what) {
        if (what instanceof StatusRuntimeException e) {
            return e.getStatus().getCode() + " " + e.getStatus().getDescription();
        }
        if (!(what instanceof Message message)) {
            return String.valueOf(what);
        }
        String text =
                named(TextFormat.printer().emittingSingleLine(true).printToString(plain(message)));
        return text.isBlank() ? "{}" : text.replaceAll("x{1000,}", "xx...").strip();
    }

    /** Replaces values that differ between runs with names. */
    private String named(String text) {
        String named = text;
        for (Map.Entry<String, String> name : shown.entrySet()) {
            named = named.replace(name.getValue(), name.getKey());
        }
        return named;
    }

    private static Message plain(Message whole) {
        if (whole.getDescriptorForType().getName().equals("RangeStreamResponse")) {
            FieldDescriptor range = field(whole, "range_response");
            return whole.toBuilder()
                    .setField(range, plain((Message) whole.getField(range)))
                    .build();
        }
        Message message = whole;
        if (whole.getDescriptorForType().getName().equals("StatusResponse")) {
            FieldDescriptor errors = field(whole, "errors");
            message = whole.newBuilderForType().setField(errors, whole.getField(errors)).build();
        } else if (whole.getDescriptorForType().getName().equals("MemberAddResponse")) {
            // New ids differ between runs, and so does the order of the members.
            message = whole.toBuilder().clearField(field(whole, "members")).build();
        }
        FieldDescriptor header = message.getDescriptorForType().findFieldByName("header");
        if (header == null || !message.hasField(header)) {
            return message;
        }
        Message.Builder revision = message.toBuilder().newBuilderForField(header);
        Message all = (Message) message.getField(header);
        revision.setField(field(all, "revision"), all.getField(field(all, "revision")));
        return message.toBuilder().setField(header, revision.build()).build();
    }

    private static FieldDescriptor field(Message message, String name) {
        return Objects.requireNonNull(message.getDescriptorForType().findFieldByName(name), name);
    }

    /** Runs all lines that begin with {@code >}, and returns them together with their output. */
    public List<String> replay(List<String> expected) throws TextFormat.ParseException {
        List<String> actual = new ArrayList<>();
        for (String line : expected) {
            if (line.startsWith(">")) {
                actual.add(line);
                run(line.substring(1).strip()).forEach(out -> actual.add("  " + out));
            } else if (line.isEmpty() || line.startsWith("#")) {
                actual.add(line);
            }
        }
        return actual;
    }

    @Override
    public void close() {
        streams.values().forEach(TranscriptStream::close);
        sockets.values().forEach(SocketCall::close);
        v2.close();
        channel.shutdownNow();
    }
}
