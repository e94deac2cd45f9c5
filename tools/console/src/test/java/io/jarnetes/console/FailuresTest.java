package io.jarnetes.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console while members fail. */
@Tag("slow")
class FailuresTest {

    private static String color(Tab tab) {
        return tab.get("registry/object", "key", "color").required("text").asString();
    }

    @Test
    void itLeavesASilentMemberAndReadsWithoutAQuorum(@TempDir Path dir) throws IOException {
        List<Integer> ports = TestPorts.take(4);
        try (Relay first = new Relay();
                Relay second = new Relay();
                Tab tab = Tab.of(false, first.url(), second.url());
                TestEtcd staying = new TestEtcd(dir, ports, 1)) {
            try (TestEtcd leaving = new TestEtcd(dir, ports, 0).ready()) {
                first.forwardTo(ports.get(0));
                tab.seen(leaving.put("color", "red"));
                second.forwardTo(ports.get(2));
                first.silence();
                tab.seen(staying.put("color", "blue"));
            }
            tab.awaitState("status", "no-quorum");
            assertThat(color(tab)).isEqualTo("blue");
            try (Tab late = Tab.of(false, staying.url)) {
                late.awaitState("status", "no-quorum");
                assertThat(late.get("registry/history", "key", "color").path("writes")).hasSize(2);
            }
            try (TestEtcd back = new TestEtcd(dir, ports, 0).ready()) {
                tab.seen(back.put("color", "green"));
                tab.awaitState("status", "ok");
                assertThat(tab.get("ripple").path("writes"))
                        .hasSize(3)
                        .allMatch(write ->
                                write.path("revision").asLong() == 2
                                        || write.path("time").isNumber());
            }
        }
    }

    @Test
    void aDeletionCountsAfterACompactionAndProgressEndsWithItsCluster(@TempDir Path dir)
            throws IOException {
        List<Integer> ports = TestPorts.take(2);
        try (Tab tab = Tab.of(false, TestEtcd.url(ports.getFirst()))) {
            Supplier<String> whyNot =
                    () ->
                            tab.get("lesson/check", "id", "01-first-keys", "check", 3)
                                    .path("why")
                                    .asString("?");
            Supplier<String> cluster = () -> tab.get("state").path("cluster").asString();
            String first;
            try (TestEtcd etcd = new TestEtcd(dir.resolve("first"), ports, 0).ready()) {
                tab.seen(etcd.put("other", ""));
                Eventually.until(
                        "a reason", () -> whyNot.get().startsWith("No key that begins with foo"));
                etcd.put("foo", "");
                etcd.delete("foo");
                etcd.client.kv().compact(tab.seen(etcd.put("other", "")), true).join();
                Eventually.until("a pass", () -> whyNot.get().isEmpty());
                first = cluster.get();
            }
            try (TestEtcd etcd = new TestEtcd(dir.resolve("first"), ports, 0).ready()) {
                tab.seen(etcd.put("other", ""));
                assertThat(cluster.get()).isEqualTo(first);
            }
            try (TestEtcd _ = new TestEtcd(dir.resolve("second"), ports, 0).ready()) {
                tab.seen(1);
                assertThat(cluster.get()).isNotEqualTo(first);
                assertThat(whyNot.get()).isNotEmpty();
            }
        }
    }

    @Test
    void itNoticesAnotherHistoryAtTheSameAddress(@TempDir Path dir) throws IOException {
        List<Integer> ports = TestPorts.take(2);
        try (Tab tab = Tab.of(false, TestEtcd.url(ports.getFirst()))) {
            // The same cluster ID each time: first with a longer history, then with a shorter one.
            for (String keys : List.of("a b", "c d e", "f")) {
                List<String> names = List.of(keys.split(" "));
                Supplier<List<String>> shown =
                        () -> Tab.rows(tab.get("registry/tree").path("entries"), "/key");
                try (TestEtcd etcd = new TestEtcd(dir.resolve(keys), ports, 0).ready()) {
                    names.forEach(name -> etcd.put(name, ""));
                    Eventually.until("the keys " + keys, () -> shown.get().equals(names));
                    tab.seen(names.size() + 1);
                }
                tab.awaitState("status", "away");
                assertThat(shown.get()).isEqualTo(names);
                assertThat(tab.get("registry/tree", "q", names.getFirst()).path("entries"))
                        .hasSize(1);
                assertThat(tab.error("registry/object", "key", "a")).isEqualTo("unavailable");
            }
        }
    }
}
