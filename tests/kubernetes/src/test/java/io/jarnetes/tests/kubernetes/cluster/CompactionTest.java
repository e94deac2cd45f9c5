package io.jarnetes.tests.kubernetes.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * In a cluster that writes for a long time, old revisions are compacted and etcd's quota is never
 * reached.
 */
@Tag("kubernetes")
class CompactionTest {

    /**
     * Counts how often a compaction was due: the version of the key by which API servers take
     * turns.
     */
    private static final String TURNS =
            "etcdctl get compact_rev_key -w json | jq '.kvs[0].version // 0'";

    private static final int QUOTA_BYTES = 16 << 20;
    private static final int VALUE_BYTES = 500_000;
    private static final int WRITES_BETWEEN_COMPACTIONS = 5;

    @TempDir Path dir;

    @Test
    void compactionLetsWritesContinueBeyondTheQuota() throws IOException {
        Path data = dir.resolve("data");
        Path kubeconfig = data.resolve("pki/admin.kubeconfig");
        List<Jar> running = new ArrayList<>();
        String etcd = "";
        try {
            for (String line : commands(data)) {
                List<String> words = new ArrayList<>(List.of(line.split(" ")));
                words.removeFirst();
                switch (words.getFirst()) {
                    case "pki" -> {
                        try (Jar pki = Jar.start(dir, words)) {
                            assertThat(pki.await(60)).as(pki.output()).isZero();
                        }
                        continue;
                    }
                    case "etcd" -> {
                        words.add("--quota-backend-bytes=" + QUOTA_BYTES);
                        etcd = value(words, "--advertise-client-urls=");
                    }
                    case "kube-apiserver" -> words.add("--etcd-compaction-interval=300ms");
                    default -> {}
                }
                running.add(Jar.start(dir, words));
            }
            Tools tools =
                    Tools.ofEnv(
                            "export KUBECONFIG="
                                    + kubeconfig
                                    + "\nexport ETCDCTL_ENDPOINTS="
                                    + etcd);
            running.get(1).awaitOutput("Serving securely");
            tools.until("kubectl get --raw /readyz", text -> text.equals("ok"));
            try (ApiClient client = ApiClient.connect(KubeConfig.load(kubeconfig), "test")) {
                write(client, tools);
            }
            assertThat(tools.ok("etcdctl alarm list")).isEmpty();
            for (Jar each : running) {
                assertThat(each.runs()).as(each.output()).isTrue();
            }
        } finally {
            running.forEach(Jar::close);
        }
    }

    private static String value(List<String> words, String flag) {
        return words.stream()
                .filter(word -> word.startsWith(flag))
                .findFirst()
                .orElseThrow()
                .substring(flag.length());
    }

    /** Writes more than the quota in total, but waits for compactions in between. */
    private static void write(ApiClient client, Tools tools) {
        ObjectNode map = JsonNodeFactory.instance.objectNode();
        map.put("apiVersion", "v1").put("kind", "ConfigMap").putObject("metadata").put("name", "m");
        String maps = "/api/v1/namespaces/default/configmaps";
        client.create(maps, map);
        for (long written = 0; written < 3 * QUOTA_BYTES / 2; ) {
            for (int i = 0; i < WRITES_BETWEEN_COMPACTIONS; i++) {
                map.putObject("data").put("a", written + "x".repeat(VALUE_BYTES));
                client.update(maps + "/m", map);
                written += VALUE_BYTES;
            }
            long turn = turns(tools.ok(TURNS));
            // The first turn after a write compacts only up to the turn before it, so wait for two.
            tools.until(TURNS, text -> turns(text) >= turn + 2);
        }
    }

    private static long turns(String text) {
        return text.isBlank() ? 0 : Long.parseLong(text.strip());
    }

    private List<String> commands(Path data) throws IOException {
        List<String> up =
                List.of(
                        "up",
                        "--data-dir=" + data,
                        "--members=1",
                        "--nodes=0",
                        "--ephemeral-ports",
                        "--insecure-etcd",
                        "--print-commands");
        try (Jar jar = Jar.start(dir, up)) {
            assertThat(jar.await(60)).as(jar.output()).isZero();
            return jar.output().lines().filter(line -> !line.startsWith("#")).toList();
        }
    }
}
