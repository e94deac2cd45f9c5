package io.jarnetes.tests.kubernetes.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.ApiServer;
import io.jarnetes.apiserver.server.ServedApi;
import io.jarnetes.apiserver.server.ServedClient;
import io.jarnetes.apiserver.server.ServedClient.Reply;
import io.jarnetes.apiserver.server.options.ApiServerFlags;
import io.jarnetes.base.log.Log;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.TestPorts;
import io.jarnetes.tests.support.UpstreamPrograms;
import io.jarnetes.text.flags.FlagException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Upstream's API server and ours, with the flags and users of {@link ServedApi}. They store JSON in
 * one etcd, each below its own prefix. A test class with the tag "kubernetes" and
 * {@code @ExtendWith(ServerPair.Shared.class)} gets the pair as a parameter.
 */
final class ServerPair implements AutoCloseable {

    private static final String UPSTREAM = "/upstream";
    private static final String OURS = "/ours";

    private final Path dir;
    private final UpstreamEtcd etcd;
    private final UpstreamProcess upstream;
    private final ApiServer ours;
    private final Both<ServedClient> clients;

    /** Starts the pair for the first test that needs it, and stops it after the JVM's last test. */
    static final class Shared implements ParameterResolver {

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == ServerPair.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getRoot()
                    .getStore(ExtensionContext.Namespace.GLOBAL)
                    .getOrComputeIfAbsent(ServerPair.class);
        }
    }

    ServerPair() throws IOException, FlagException {
        this("kube-apiserver.log", new Both<>(List.of(), List.of()));
    }

    /** A pair for one test, with more flags for each server. */
    ServerPair(String log, Both<List<String>> more) throws IOException, FlagException {
        this(UpstreamPrograms.KUBERNETES, log, more);
    }

    /**
     * @param folder of upstream's API server, among the {@link UpstreamPrograms}
     */
    ServerPair(String folder, String log, Both<List<String>> more)
            throws IOException, FlagException {
        Path reports = Files.createDirectories(Path.of("target/comparison"));
        dir = Files.createTempDirectory(reports, "servers");
        etcd = new UpstreamEtcd(dir);
        int port = TestPorts.take(1).getFirst();
        upstream =
                new UpstreamProcess(
                        folder + "kube-apiserver",
                        arguments(UPSTREAM, port, more.upstream()),
                        reports.resolve(log));
        ApiServerFlags flags = new ApiServerFlags();
        flags.parse(arguments(OURS, 0, more.ours()));
        ours = ApiServer.start(flags.config(), Log.none());
        clients =
                new Both<>(port, ours.address().getPort())
                        .map(each -> new ServedClient(URI.create("https://127.0.0.1:" + each)));
        await("/readyz", 200);
        await("/api/v1/namespaces/default/services/kubernetes", 200);
    }

    private List<String> arguments(String prefix, int port, List<String> more) throws IOException {
        List<String> usual =
                ServedApi.arguments(
                        Files.createDirectory(dir.resolve(prefix.substring(1))),
                        etcd.url(),
                        "--secure-port=" + port,
                        "--etcd-prefix=" + prefix,
                        "--storage-media-type=application/json",
                        "--endpoint-reconciler-type=none");
        return Stream.concat(usual.stream(), more.stream()).toList();
    }

    /** For requests that differ between the servers, such as those with a resourceVersion. */
    Both<ServedClient> clients() {
        return clients;
    }

    /** The headers of an administrator's request. */
    static Map<String, String> admin(String contentType) {
        return Map.of("Authorization", "Bearer admin", "Content-Type", contentType);
    }

    /** Sends JSON, or an empty body, as an administrator. */
    Both<Reply> send(String method, String path, String body)
            throws IOException, InterruptedException {
        return send(method, path, admin("application/json"), body);
    }

    Both<Reply> send(String method, String path, Map<String, String> headers, String body)
            throws IOException, InterruptedException {
        return new Both<>(
                clients.upstream().call(method, path, headers, body),
                clients.ours().call(method, path, headers, body));
    }

    /** Creates an object that a test needs; both servers must accept it. */
    void create(String path, String body) throws IOException, InterruptedException {
        Both<Reply> replies = send("POST", path, body);
        assertThat(replies.map(Reply::status)).as("%s", replies).isEqualTo(new Both<>(201, 201));
    }

    /** Waits until both servers answer an administrator's GET with this status. */
    void await(String path, int status) {
        Eventually.until(
                status + " for " + path,
                () -> send("GET", path, "").all(reply -> reply.status() == status));
    }

    /** Waits until both servers serve the custom resources with this path. */
    void awaitServed(String path) {
        // A list would have upstream load its cache, and answer 429 until then.
        Eventually.until(
                path,
                () ->
                        send("GET", path + "/none", "")
                                .all(reply -> reply.body().contains("\"none\"")));
    }

    /**
     * The object in etcd, made {@link #comparable}; a missing node if there is none.
     *
     * @param key without the prefix, such as {@code example.com/widgets/default/a}
     */
    Both<JsonNode> stored(String key) throws IOException, InterruptedException {
        return new Both<>(etcd.value(UPSTREAM + "/" + key), etcd.value(OURS + "/" + key))
                .map(value -> comparable(JsonMapper.shared().readTree(value)));
    }

    /** A copy without the UID, the resourceVersion and the times of the metadata. */
    static JsonNode comparable(JsonNode object) {
        JsonNode copy = object.deepCopy();
        if (copy.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove(List.of("uid", "resourceVersion", "creationTimestamp"));
            if (metadata.has("deletionTimestamp")) {
                metadata.put("deletionTimestamp", "set");
            }
            metadata.path("managedFields").forEach(entry -> ((ObjectNode) entry).remove("time"));
        }
        return copy;
    }

    /** Grows when either server writes. */
    long revision() throws IOException, InterruptedException {
        return etcd.revision();
    }

    /** All keys of each server, with the revisions of their last changes. */
    Both<SortedMap<String, Long>> keys() throws IOException, InterruptedException {
        return new Both<>(etcd.revisions(UPSTREAM), etcd.revisions(OURS));
    }

    @Override
    public void close() throws IOException {
        clients.upstream().close();
        clients.ours().close();
        upstream.close();
        ours.close();
        etcd.close();
        try (Stream<Path> files = Files.walk(dir)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
