package io.jarnetes.tests.kubernetes.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.server.start.ServerProgram;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A process of upstream's etcd, which tests read through its JSON gateway. */
public final class UpstreamEtcd implements AutoCloseable {

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String url;
    private final Server server;

    /** Returns when it serves. */
    public UpstreamEtcd(Path dir) {
        server = Server.start(ServerProgram.theirs("3.5.30"), Place.free(dir), "--unsafe-no-fsync");
        url = server.place().clientUrl();
    }

    public String url() {
        return url;
    }

    public long revision() throws IOException, InterruptedException {
        return Long.parseLong(range(of("none")).at("/header/revision").asString());
    }

    /** The key's value; empty if it doesn't exist. */
    public String value(String key) throws IOException, InterruptedException {
        JsonNode value = range(of(key)).at("/kvs/0/value");
        return value.isMissingNode() ? "" : new String(value.binaryValue(), UTF_8);
    }

    /** The keys below {@code folder/}, without that prefix, and when each was last changed. */
    public SortedMap<String, Long> revisions(String folder)
            throws IOException, InterruptedException {
        // '0' follows '/'.
        ObjectNode request = of(folder + "/").put("range_end", (folder + "0").getBytes(UTF_8));
        SortedMap<String, Long> revisions = new TreeMap<>();
        for (JsonNode each : range(request.put("keys_only", true)).path("kvs")) {
            revisions.put(
                    new String(each.path("key").binaryValue(), UTF_8)
                            .substring(folder.length() + 1),
                    Long.parseLong(each.path("mod_revision").asString()));
        }
        return revisions;
    }

    private static ObjectNode of(String key) {
        return JsonMapper.shared().createObjectNode().put("key", key.getBytes(UTF_8));
    }

    private JsonNode range(ObjectNode request) throws IOException, InterruptedException {
        HttpResponse<String> response =
                client.send(
                        HttpRequest.newBuilder(URI.create(url + "/v3/kv/range"))
                                .POST(HttpRequest.BodyPublishers.ofString(request.toString()))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(response.body());
    }

    @Override
    public void close() {
        client.shutdownNow();
        server.close();
    }
}
