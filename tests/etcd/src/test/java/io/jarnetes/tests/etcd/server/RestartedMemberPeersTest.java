package io.jarnetes.tests.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.server.TestCluster;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.program.TestConfigs;
import io.jarnetes.pki.SelfSigned;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Upstream's etcdctl 3.5.30, which is Go's client, while its member restarts. */
@Tag("etcd")
class RestartedMemberPeersTest {
    private static final int WATCHES = 5;

    @TempDir private Path dir;
    private final List<Process> running = new ArrayList<>();

    @AfterEach
    void stop() throws InterruptedException {
        for (Process process : running) {
            process.destroyForcibly().waitFor(20, TimeUnit.SECONDS);
        }
    }

    /** Starts etcdctl with its output in a file, which is returned. */
    private Path begin(TestCluster cluster, String name, String... words) throws IOException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                UpstreamPrograms.etcd("3.5.30", "etcdctl").toString(),
                                "--endpoints=" + cluster.endpoints().getFirst(),
                                "--cacert=" + dir.resolve("cert.pem"),
                                "--cert=" + dir.resolve("cert.pem"),
                                "--key=" + dir.resolve("key.pem")));
        command.addAll(List.of(words));
        Path out = dir.resolve(name + ".out");
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("ETCDCTL_API", "3");
        running.add(builder.redirectOutput(out.toFile()).start());
        return out;
    }

    private void put(TestCluster cluster, String key, String value) throws Exception {
        Path out = begin(cluster, "put", "put", key, value);
        Process put = running.removeLast();
        assertThat(put.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(out).hasContent("OK");
    }

    private static long lines(Path file, String text) throws IOException {
        return Files.readAllLines(file).stream().filter(line -> line.contains(text)).count();
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void waitingCommandsOfEtcdctlSurviveARestart(String scheme) throws Exception {
        Path cert = dir.resolve("cert.pem");
        Path key = dir.resolve("key.pem");
        SelfSigned.ensure(cert, key, List.of("127.0.0.1"), Clock.systemUTC(), new SecureRandom());
        EtcdConfig.Tls tls = TestConfigs.mutualTls(cert, key, cert);
        try (TestCluster cluster = new TestCluster(dir, 1, scheme, c -> c.withTls(tls, tls))) {
            cluster.startAll();
            List<Path> watches = new ArrayList<>();
            for (int i = 0; i < WATCHES; i++) {
                watches.add(begin(cluster, "watch" + i, "watch", "k"));
            }
            Path owner = begin(cluster, "lock1", "lock", "l");
            Eventually.until("the lock", () -> Files.size(owner) > 0);
            Path waiting = begin(cluster, "lock2", "lock", "l");
            Path observer = begin(cluster, "observer", "elect", "--listen", "e");
            Path leader = begin(cluster, "leader", "elect", "e", "first");
            Eventually.until("the observer", () -> lines(observer, "first") == 1);
            Eventually.until("the leader", () -> lines(leader, "first") == 1);
            Eventually.until(
                    "the second candidate in the queue", () -> watchers(cluster) >= WATCHES + 2);
            put(cluster, "k", "before");
            for (Path watch : watches) {
                Eventually.until("an event", () -> lines(watch, "before") == 1);
            }
            cluster.stop(0);
            cluster.start(0);
            put(cluster, "k", "after");
            for (Path watch : watches) {
                Eventually.until("the event after the restart", () -> lines(watch, "after") == 1);
                assertThat(lines(watch, "before")).isOne();
            }
            assertThat(running).allMatch(Process::isAlive);
            assertThat(Files.size(waiting)).isZero();
            // The first etcdctl releases its lock, and the second one, which waited, gets it.
            running.get(WATCHES).destroy();
            Eventually.until("the lock's next owner", () -> Files.size(waiting) > 0);
            assertThat(lines(waiting, "l/")).isOne();
        }
    }

    private static long watchers(TestCluster cluster) {
        return cluster.server(0).member().stores().mvcc().watcherCounts().total();
    }
}
