package io.jarnetes.tests.kubernetes.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.backup.files.Backup;
import io.jarnetes.base.Invocation;
import io.jarnetes.tests.kubernetes.comparison.UpstreamProcess;
import io.jarnetes.tests.support.TestPorts;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The snapshots and data directories of upstream's etcd open, also after {@code kill -9}. */
@Tag("etcd")
class EtcdVersionsTest {

    @ParameterizedTest
    @ValueSource(strings = {"3.4.23", "3.5.30", "3.6", "3.7"})
    void whatOnlyTheLogHasIsShownToo(String version, @TempDir Path dir) throws IOException {
        List<Integer> ports = TestPorts.take(2);
        String url = "http://127.0.0.1:" + ports.get(0);
        List<String> args =
                List.of(
                        "--data-dir=" + dir.resolve("data"),
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url,
                        "--listen-peer-urls=http://127.0.0.1:" + ports.get(1),
                        "--backend-batch-interval=1h");
        try (var _ =
                new UpstreamProcess(
                        "etcd-" + version + "/usr/bin/etcd", args, dir.resolve("log"))) {
            Tools tools = Tools.of(Map.of("ETCDCTL_ENDPOINTS", url));
            tools.until("etcdctl endpoint health", text -> text.contains("is healthy"));
            tools.ok("etcdctl put a 1 && etcdctl snapshot save " + dir.resolve("backup.db"));
            tools.ok(
                    "printf 'mod(\"a\") = \"2\"\\n\\nput b 2\\n\\nput b wrong\\n\\n' | etcdctl txn && etcdctl put c 3");
        }
        assertThat(contents(dir.resolve("backup.db"))).containsExactly("a=1@2");
        assertThat(contents(dir.resolve("data/member/snap/db"))).doesNotContain("c=3@4");
        assertThat(contents(dir.resolve("data"))).containsExactly("a=1@2", "b=2@3", "c=3@4");
    }

    private static List<String> contents(Path source) {
        List<String> pairs = new ArrayList<>();
        Invocation invocation =
                new Invocation(
                        List.of(), Map.of(), System.out, System.err, new CompletableFuture<>());
        try (Backup backup = Backup.open(source, null, invocation)) {
            backup.store()
                    .values(
                            "",
                            "",
                            0,
                            pair ->
                                    pairs.add(
                                            "%s=%s@%d"
                                                    .formatted(
                                                            pair.key(),
                                                            new String(
                                                                    Objects.requireNonNull(
                                                                            pair.value()),
                                                                    UTF_8),
                                                            pair.revision())));
        }
        return pairs;
    }
}
