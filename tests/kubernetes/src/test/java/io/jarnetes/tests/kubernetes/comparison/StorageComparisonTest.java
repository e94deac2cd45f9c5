package io.jarnetes.tests.kubernetes.comparison;

import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.server.ServedClient;
import io.jarnetes.apiserver.server.ServedClient.Reply;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Two API servers share one registry, and each reads every kind that the other has stored. */
@Tag("kubernetes")
@Tag("integration")
class StorageComparisonTest {

    private static final Map<String, String> HEADERS = ServerPair.admin("application/json");

    private final SoftAssertions softly = new SoftAssertions();
    private int number = 1;

    @ParameterizedTest
    @ValueSource(strings = {"application/json", "application/vnd.kubernetes.protobuf"})
    void eachServerReadsTheOthersObjects(String mediaType) throws Exception {
        List<String> flags =
                List.of(
                        "--etcd-prefix=/shared",
                        "--storage-media-type=" + mediaType,
                        "--service-cluster-ip-range=10.0.0.0/16",
                        "--allow-privileged=true",
                        "--disable-admission-plugins=ServiceAccount");
        List<ResourceDefinition> resources =
                ResourceTable.builtIn().all().stream().filter(each -> each.isStored()).toList();
        try (ServerPair servers = new ServerPair("storage.log", new Both<>(flags, flags))) {
            for (ServedClient writer :
                    List.of(servers.clients().upstream(), servers.clients().ours())) {
                Set<ResourceDefinition> stored = new HashSet<>();
                for (Manifest manifest : Manifest.builtIn()) {
                    ResourceDefinition resource = Manifest.resource(manifest.object());
                    if (resources.contains(resource) && store(servers, writer, manifest)) {
                        stored.add(resource);
                    }
                }
                softly.assertThat(resources).filteredOn(each -> !stored.contains(each)).isEmpty();
            }
        }
        softly.assertAll();
    }

    /** Returns false for a manifest that is refused, as one that is only valid in an update. */
    private boolean store(ServerPair servers, ServedClient writer, Manifest manifest)
            throws Exception {
        number++;
        // A namespace for each object keeps quotas and LimitRanges away from the others.
        String namespace = "space" + number;
        writer.call(
                "POST",
                "/api/v1/namespaces",
                HEADERS,
                "{\"metadata\":{\"name\":\"%s\"}}".formatted(namespace));
        String path = manifest.path().replace("SPACE", namespace);
        String body =
                manifest.object()
                        .toString()
                        .replace("NAME", "object" + number)
                        .replace("NUMBER", Integer.toString(number))
                        .replace("SPACE", namespace);
        Reply created = writer.call("POST", path, HEADERS, body);
        if (created.status() == 201) {
            String object = path + "/" + created.json().at("/metadata/name").asString();
            Both<JsonNode> read = read(servers, object);
            softly.assertThat(read.ours()).as(object).isEqualTo(read.upstream());
            softly.assertThat(read.ours().path("kind").asString()).isEqualTo(manifest.kind());
            writer.call("DELETE", object, HEADERS, "");
        }
        return created.status() == 201;
    }

    /** Reads again if one of the servers' own controllers has written between the two reads. */
    private static Both<JsonNode> read(ServerPair servers, String path) throws Exception {
        Both<JsonNode> read;
        int attempts = 10;
        do {
            read = servers.send("GET", path, "").map(Reply::json);
        } while (--attempts > 0 && !read.map(each -> each.at("/metadata/resourceVersion")).same());
        return read;
    }
}
