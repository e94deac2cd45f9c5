package io.jarnetes.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.console.lessons.Check;
import io.jarnetes.console.lessons.Language;
import io.jarnetes.console.raft.Cluster;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.TestPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each kind of condition in the lessons' checks, when it holds and when it doesn't. */
class LessonChecksTest {
    private static final String HOLDS = "";

    @TempDir Path dir;

    private static Cluster cluster(TestEtcd etcd) {
        Duration limit = Duration.ofMinutes(1);
        return new Cluster(
                new ClientConfig(List.of(etcd.url), limit, limit, limit, 0, 0, null, null));
    }

    /** The reason that a learner is shown. */
    private static String whyNot(TestEtcd etcd, String... conditions) {
        Check check =
                new Check("", Stream.of(conditions).map(line -> List.of(line.split(" "))).toList());
        try (Cluster cluster = cluster(etcd)) {
            return check.whyNot(
                            cluster, "/gone"::startsWith, StoredValues.inClear(), Language.ENGLISH)
                    .orElse(HOLDS);
        }
    }

    /** A check gives up on a slow member, so this asks again as a learner would. */
    private static void answers(TestEtcd etcd, String reason, String... conditions) {
        AtomicReference<String> answer = new AtomicReference<>(HOLDS);
        Eventually.until(
                "an answer in time",
                () -> {
                    String given = whyNot(etcd, conditions);
                    answer.set(given);
                    return !given.contains("deadline exceeded");
                });
        assertThat(answer).as("%s", List.of(conditions)).hasValue(reason);
    }

    private static void comesTo(TestEtcd etcd, String reason, String... conditions) {
        Eventually.until(
                List.of(conditions).toString(),
                () -> {
                    assertThat(whyNot(etcd, conditions)).isEqualTo(reason);
                    return true;
                });
    }

    @Test
    void keysAndObjects() {
        try (TestEtcd etcd = new TestEtcd(dir, TestPorts.take(2), 0).ready()) {
            etcd.put("/k/a", "two words");
            etcd.put("/k/long", "x".repeat(81));
            answers(
                    etcd,
                    HOLDS,
                    "exists /k/a",
                    "absent /k/b",
                    "value /k/a two words",
                    "count /k/ 2");
            answers(
                    etcd,
                    "The key /k/b doesn't exist.",
                    "exists /k/a",
                    "exists /k/b",
                    "absent /k/a");
            answers(etcd, "The key /k/a still exists.", "absent /k/a");
            answers(etcd, HOLDS, "deleted /gone");
            answers(etcd, "The number of keys that begin with / is 2, not 0.", "deleted /");
            answers(
                    etcd,
                    "No key that begins with /k/b has been deleted, as far as the console has seen.",
                    "deleted /k/b");
            answers(
                    etcd,
                    "The key /k/a has the value \"two words\", not \"two\".",
                    "value /k/a two");
            answers(
                    etcd,
                    "The key /k/long has the value \"" + "x".repeat(80) + "…\", not \"y\".",
                    "value /k/long y");
            answers(etcd, "The number of keys that begin with /k/ is 2, not 1.", "count /k/ 1");

            etcd.put("old", "{\"metadata\": {\"creationTimestamp\": \"2020-01-01T00:00:00Z\"}}");
            etcd.put(
                    "new",
                    """
                    {"metadata": {"creationTimestamp": "2020-01-01T00:00:01Z"},
                     "spec": {"replicas": 3},
                     "conditions": [{"type": "Failed", "status": "False"},
                                    {"type": "Ready", "status": "True"}]}
                    """);
            answers(
                    etcd,
                    HOLDS,
                    "field new spec.replicas 3",
                    "field new spec.replicas 2+",
                    "field new conditions.Ready.status True",
                    "newer new old");
            answers(
                    etcd,
                    "In new, spec.replicas is \"3\", not \"4\".",
                    "field new spec.replicas 4");
            answers(etcd, "In old, spec.replicas is \"\", not \"3\".", "field old spec.replicas 3");
            answers(etcd, "old is still the old object.", "newer old new");
            answers(etcd, "new is still the old object.", "newer new new");
            answers(
                    etcd,
                    "The key /k/a holds no object that this console can read.",
                    "field /k/a spec 1");
        }
    }

    @Test
    void maintenanceAndAuthentication() {
        try (TestEtcd etcd =
                new TestEtcd(
                                dir,
                                TestPorts.take(2),
                                0,
                                "--quota-backend-bytes=1000000",
                                "--bcrypt-cost=4")
                        .ready()) {
            etcd.put("k", "1");
            etcd.put("k", "2");
            answers(etcd, HOLDS, "revision 3", "smaller 1000000", "no-alarm NOSPACE", "auth off");
            answers(
                    etcd,
                    "Some writes are missing: the revision is 3, and should be at least 4.",
                    "compacted 4");
            answers(etcd, "The member hasn't been restarted.", "term 2", "term 3");
            answers(etcd, "Revision 2 isn't compacted yet.", "compacted 2");
            etcd.client.kv().compact(3, true).join();
            answers(etcd, HOLDS, "compacted 2");
            Eventually.until(
                    "the size",
                    () ->
                            whyNot(etcd, "smaller 1")
                                    .matches(
                                            "The database's file has \\d+ bytes, and should have fewer than 1."));

            answers(etcd, "No member has raised the alarm NOSPACE.", "alarm NOSPACE");
            assertThatThrownBy(() -> etcd.put("k", "x".repeat(1_100_000)))
                    .hasMessageContaining("database space exceeded");
            comesTo(etcd, HOLDS, "alarm NOSPACE", "no-alarm CORRUPT");
            answers(etcd, "The alarm NOSPACE is still raised.", "no-alarm NOSPACE");
            etcd.etcdctl("alarm", "disarm");

            answers(etcd, "Authentication isn't enabled.", "auth on");
            etcd.etcdctl("user", "add", "root:secret");
            etcd.etcdctl("auth", "enable");
            answers(etcd, HOLDS, "auth on");
            answers(etcd, "Authentication is still enabled.", "auth off");
            answers(etcd, "etcd can't be read: etcdserver: user name is empty.", "exists k");
        }
    }

    @Test
    void membersWithAndWithoutAQuorum() {
        try (TestEtcd etcd = new TestEtcd(dir, TestPorts.take(2), 0).ready();
                Cluster cluster = cluster(etcd)) {
            etcd.put("k", "v");
            answers(etcd, HOLDS, "members 1", "up m0", "leader m0", "removed m1");
            answers(etcd, "The number of members is 1, not 3.", "members 3");
            answers(etcd, "The old m0 is still a member.", "removed m0");
            answers(etcd, "The cluster has no member m1.", "up m1");
            answers(etcd, "m0 still answers, and has a leader.", "down m0");

            // A second member that never starts takes the quorum away. Its name is its ID.
            etcd.etcdctl(
                    "member",
                    "add",
                    "m1",
                    "--peer-urls=" + TestEtcd.url(TestPorts.take(1).getFirst()));
            Eventually.until("two members", () -> cluster.members(true).size() == 2);
            String absent = cluster.members(true).getFirst().name();
            comesTo(etcd, HOLDS, "members 2", "down m0", "down " + absent, "value k v");
            answers(etcd, absent + " doesn't answer.", "up " + absent);
            answers(etcd, "m0 has no leader.", "up m0");
            answers(etcd, "m0 isn't the leader.", "leader m0");
        }
    }
}
