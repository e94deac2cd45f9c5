package io.jarnetes.tests.etcd.extras;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.extras.EtcdExtras;
import io.jarnetes.tests.etcd.mixed.cluster.Cluster;
import io.jarnetes.tests.etcd.mixed.cluster.Implementation;
import io.jarnetes.tests.etcd.mixed.cluster.Node;
import io.jarnetes.tests.etcd.mixed.cluster.Settings;
import io.jarnetes.tests.etcd.mixed.cluster.Upstream;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Seeds;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Keys of API version 2 in clusters of both implementations: all members must have the same keys
 * with the same indexes, whether these come from the log, from their own snapshots or from a
 * leader's.
 */
@Tag("etcd")
class MixedV2PeersTest {
    private static final int REQUESTS = 250;
    private static final List<String> KEYS =
            List.of("/a", "/b", "/dir", "/dir/one", "/dir/two", "/dir/deep/three", "/_hidden/x");

    /**
     * Requests with a time to live that etcd 3.4 handles like 3.5; 3.4 also refreshes directories.
     */
    private static final String[] IN_ALL_VERSIONS = {"", "", "", "&ttl=1", "&ttl=1000"};

    private static final String[] TIMES = {
        "", "", "", "&ttl=1", "&ttl=1000", "&ttl=1000&refresh=true"
    };

    @TempDir Path dir;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @AfterEach
    void close() {
        http.shutdownNow();
    }

    @Test
    void membersOfBothImplementationsHaveTheSameKeys() {
        Seeds.run(seed -> {
            Random random = new Random(seed);
            Settings settings =
                    Settings.PLAIN
                            .withExtras(new EtcdExtras())
                            .with("--enable-v2", "--strict-reconfig-check=false")
                            .with(Upstream.V3_5_30.shortLogs());
            try (Cluster cluster =
                    Cluster.start(
                            dir,
                            Upstream.V3_5_30,
                            settings,
                            Implementation.GO,
                            Implementation.JAVA,
                            Implementation.JAVA)) {
                load(cluster, random);
                agree(cluster);
                for (Node node : cluster.nodes()) {
                    Implementation other =
                            node.implementation() == Implementation.GO
                                    ? Implementation.JAVA
                                    : Implementation.GO;
                    String before = agree(cluster);
                    cluster.stop(node);
                    cluster.restart(node, other);
                    // A starting member publishes its name again, which raises the index on all
                    // members.
                    assertThat(nodes(agree(cluster))).isEqualTo(nodes(before));
                    load(cluster, random);
                }
                cluster.join("late-java", Implementation.JAVA, false);
                cluster.join("late-go", Implementation.GO, false);
                load(cluster, random);
                agree(cluster);
            }
        });
    }

    @Test
    void aDirectoryOf34KeepsItsKeys() {
        Seeds.run(seed -> {
            Settings settings =
                    Settings.PLAIN
                            .withExtras(new EtcdExtras())
                            .with("--enable-v2", "--snapshot-count=100");
            try (Cluster cluster = Cluster.start(dir, Upstream.V3_4, settings, Implementation.GO)) {
                load(cluster, new Random(seed), IN_ALL_VERSIONS);
                String before = agree(cluster);
                Node node = cluster.nodes().getFirst();
                cluster.stop(node);
                cluster.restart(node, Implementation.JAVA);
                assertThat(nodes(agree(cluster))).isEqualTo(nodes(before));
            }
        });
    }

    private void load(Cluster cluster, Random random) throws IOException, InterruptedException {
        load(cluster, random, TIMES);
    }

    private void load(Cluster cluster, Random random, String... times)
            throws IOException, InterruptedException {
        List<Node> nodes = cluster.running();
        for (int i = 0; i < REQUESTS; i++) {
            ask(nodes.get(random.nextInt(nodes.size())), random, times);
        }
    }

    private static String one(Random random, String... of) {
        return of[random.nextInt(of.length)];
    }

    private void ask(Node node, Random random, String... times)
            throws IOException, InterruptedException {
        String key = KEYS.get(random.nextInt(KEYS.size()));
        String condition =
                one(
                        random,
                        "",
                        "",
                        "",
                        "&prevExist=true",
                        "&prevExist=false",
                        "&prevValue=" + random.nextInt(3),
                        "&prevIndex=" + random.nextInt(600));
        String time = one(random, times);
        String value = time.contains("refresh") ? "" : "value=" + random.nextInt(3);
        String method = one(random, "PUT", "PUT", "PUT", "PUT", "POST", "DELETE");
        String query =
                method.equals("DELETE")
                        ? "?x" + condition + one(random, "", "&dir=true", "&recursive=true")
                        : "";
        String form = method.equals("DELETE") ? "" : value + condition + time;
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(node.clientUrl() + "/v2/keys" + key + query))
                        .timeout(Duration.ofSeconds(15))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .method(method, HttpRequest.BodyPublishers.ofString(form))
                        .build();
        HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(answer.body()).as(request.toString()).doesNotContain("timed out");
    }

    /** Waits until all members return the same data, and returns it. */
    private String agree(Cluster cluster) {
        AtomicReference<String> same = new AtomicReference<>("");
        Eventually.until(
                "all members to have the same keys of API v2",
                () -> {
                    String first = all(cluster.running().getFirst());
                    for (Node node : cluster.running()) {
                        String here = all(node);
                        if (!here.equals(first)) {
                            throw new AssertionError(node + " has\n" + here + "\nnot\n" + first);
                        }
                    }
                    same.set(first);
                    // Keys that are about to expire would be missing in the next comparison.
                    return !first.replace("Z\",\"ttl\":LONG", "").contains("Z\",");
                });
        return same.get();
    }

    private String all(Node node) throws IOException, InterruptedException {
        StringBuilder all = new StringBuilder();
        for (String path : List.of("", "/_hidden")) {
            URI uri = URI.create(node.clientUrl() + "/v2/keys" + path + "?recursive=true&sorted=1");
            HttpResponse<String> answer =
                    http.send(
                            HttpRequest.newBuilder(uri).build(),
                            HttpResponse.BodyHandlers.ofString());
            all.append(answer.headers().firstValue("X-Etcd-Index").orElse("none"))
                    .append(' ')
                    .append(answer.body().replaceAll("\"ttl\":[0-9]{2,}", "\"ttl\":LONG"));
        }
        return all.toString();
    }

    private static String nodes(String all) {
        return all.replaceAll("(?m)^[0-9]+ ", "").replaceAll("\"index\":[0-9]+", "");
    }
}
