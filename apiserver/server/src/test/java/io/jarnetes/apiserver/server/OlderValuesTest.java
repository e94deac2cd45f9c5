package io.jarnetes.apiserver.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.tests.support.Eventually;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An object keeps the form in which an older API server has stored it, until it is written. */
@Timeout(120)
class OlderValuesTest {
    private static final Map<String, String> ADMIN =
            Map.of("Authorization", "Bearer admin", "Content-Type", "application/merge-patch+json");
    private static final String POD =
            """
            "template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"name":"c","image":"i"}]}}
            """;

    @TempDir Path dir;

    private record Case(String key, String name, String list, String stored, String served) {
        static Case of(List<String> lines) {
            String[] words = lines.getFirst().split(" ", -1);
            String name = words[0].replaceFirst(".*/", "");
            String namespace = words[0].contains("/default/") ? "default" : "";
            String version = (words[3].equals("v1") ? "/api/" : "/apis/") + words[3];
            String stored =
                    """
                    {"kind":"%s","apiVersion":"%s","metadata":{"name":"%s","namespace":"%s","uid":"u"},%s}
                    """
                            .formatted(
                                    words[2],
                                    words[1],
                                    name,
                                    namespace,
                                    lines.get(1).replace("POD", POD));
            String list = version + (namespace.isEmpty() ? "/" : "/namespaces/default/") + words[4];
            return new Case("/registry/" + words[0], name, list, stored, lines.get(2));
        }

        void check(JsonNode object) {
            for (String field : served.split(" ", -1)) {
                String[] parts = field.split("=", 2);
                assertThat(object.at(parts[0]).toString())
                        .as("%s of %s in %s", parts[0], key, object)
                        .isEqualTo(parts[1]);
            }
        }
    }

    private static List<Case> cases() throws IOException {
        return Files.readAllLines(Path.of("src/test/testdata/stored/older.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .gather(Gatherers.windowFixed(3))
                .map(Case::of)
                .toList();
    }

    @Test
    void toolsGetTheServedForm() throws IOException {
        StoredValues values = StoredValues.inClear();
        for (Case each : cases()) {
            each.check(
                    Objects.requireNonNull(
                            values.served(each.key(), each.stored().getBytes(UTF_8)).object()));
        }
    }

    @Test
    void theServerListsWatchesUpdatesAndDeletesThem() throws Exception {
        FakeEtcdKv etcd = new FakeEtcdKv();
        cases().forEach(each -> etcd.put(each.key(), each.stored().getBytes(UTF_8), 0));
        try (ServedApi api = new ServedApi(dir, etcd);
                ServedClient client = new ServedClient(api.url())) {
            Eventually.until(
                    "ready", () -> client.call("GET", "/readyz", ADMIN, "").status() == 200);
            for (Case each : cases()) {
                String one = each.list() + "/" + each.name();
                String list = each.list() + "?fieldSelector=metadata.name=" + each.name();
                each.check(client.call("GET", one, ADMIN, "").json());
                each.check(client.call("GET", list, ADMIN, "").json().at("/items/0"));
                try (BufferedReader events = client.lines(list + "&watch=1", ADMIN)) {
                    each.check(JsonMapper.shared().readTree(events.readLine()).path("object"));
                }
                each.check(
                        client.call(
                                        "PATCH",
                                        one,
                                        ADMIN,
                                        "{\"metadata\":{\"labels\":{\"new\":\"1\"}}}")
                                .json());
                assertThat(client.call("DELETE", one, ADMIN, "").status()).as(one).isEqualTo(200);
            }
            // The decoder's own message would quote the value.
            etcd.put(
                    "/registry/secrets/default/bad",
                    "{\"metadata\":{\"creationTimestamp\":\"hunter2\"}}".getBytes(UTF_8),
                    0);
            assertThat(
                            client.call("GET", "/api/v1/namespaces/default/secrets/bad", ADMIN, "")
                                    .json()
                                    .toString())
                    .contains("not a valid Secret")
                    .doesNotContain("hunter2");
        }
    }
}
