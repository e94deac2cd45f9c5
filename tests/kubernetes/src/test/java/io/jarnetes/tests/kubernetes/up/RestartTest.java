package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.observe.ComponentHealth;
import io.jarnetes.cluster.observe.HealthCheck;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.launcher.ControlPlane;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real components end, or are stopped, and run again in the same process. */
@Tag("kubernetes")
class RestartTest {

    /** The JDK's own threads, and those that all control planes of a JVM share. */
    private static final String SHARED =
            "ForkJoinPool.*|VirtualThread.*|.*Poller.*|process reaper.*|junit.*|Cleaner.*|watchdog";

    @TempDir Path dir;

    @Test
    void everyComponentStopsAndStartsAndLeavesNothingBehind() throws IOException {
        Path data = dir.resolve("data");
        Set<Thread> threads = Thread.getAllStackTraces().keySet();
        try (ControlPlane cluster =
                ControlPlane.start(UpOptions.ephemeral(data), Progress.silent())) {
            List<ComponentHealth> rows = healthOf(data);
            for (int i = 0; i < rows.size(); i++) {
                String name = cluster.components().get(i).name();
                cluster.stopComponent(name);
                assertThat(cluster.components().get(i).state()).isEqualTo(State.STOPPED);
                int port = URI.create(rows.get(i).address()).getPort();
                if (port > 0) {
                    new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
                }
                cluster.startComponent(name);
                awaitNone(() -> healthOf(data).stream().filter(row -> !row.healthy()).toList());
            }
            // This needs every one of them.
            Tools tools = Tools.ofUp(cluster.kubeconfig());
            tools.ok("kubectl create deployment web --image=web");
            tools.until("kubectl get pods", text -> text.contains("Running"));
            assertThat(cluster.failed()).isNotDone();
        }
        awaitNone(() ->
                Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> !threads.contains(thread))
                        .map(Thread::getName)
                        .filter(name -> !name.matches(SHARED))
                        .toList());
        awaitNone(() -> openFiles(data));
    }

    private static List<Path> openFiles(Path below) {
        List<Path> open = new ArrayList<>();
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            for (Path descriptor : descriptors.toList()) {
                open.add(descriptor.toFile().getCanonicalFile().toPath());
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return open.stream().filter(file -> file.startsWith(below)).toList();
    }

    private static void awaitNone(Supplier<List<?>> left) {
        long end = System.nanoTime() + Duration.ofMinutes(3).toNanos();
        for (List<?> now = left.get(); !now.isEmpty(); now = left.get()) {
            assertThat(System.nanoTime()).as("left: %s", now).isLessThan(end);
            LockSupport.parkNanos(100_000_000);
        }
    }

    @Test
    void upOutlivesLostLeasesAndARemovedMember() throws IOException {
        List<String> up = List.of("up", "--ephemeral-ports", "--nodes=0");
        try (Jar jar = Jar.start(dir, up)) {
            jar.awaitOutput("ready in ");
            Tools tools = Tools.ofEnv(Files.readString(dir.resolve("jarnetes-data/jarnetes.env")));
            tools.ok(
                    "kubectl -n kube-system patch lease kube-scheduler kube-controller-manager -p"
                            + " '{\"spec\":{\"holderIdentity\":\"other\",\"leaseDurationSeconds\":1}}'");
            jar.awaitOutput("restarted kube-scheduler (restart 1)");
            jar.awaitOutput("restarted kube-controller-manager (restart 1)");
            assertThat(jar.output())
                    .containsPattern(
                            "kube-scheduler ended \\(exit status 1\\): \"?Leaderelection lost.*;"
                                    + " restarting it in 1 s\n");
            // etcd refuses this until its members have been connected for some seconds.
            tools.until(
                    "etcdctl member remove $(etcdctl member list | grep etcd-3 | cut -d, -f1);"
                            + " etcdctl member list | grep -c etcd-",
                    text -> text.endsWith("\n2\n"));
            jar.awaitOutput("etcd-3 was removed from etcd's cluster, so it isn't restarted");
            try (Jar status = Jar.start(dir, List.of("status"))) {
                status.await(240);
                assertThat(status.output())
                        .containsPattern("\netcd-3 +removed ")
                        .containsPattern("\nkube-scheduler: \\d+ restarts?; .*Leaderelection lost");
            }
            jar.terminate();
            assertThat(jar.await(240)).isZero();
        }
        try (Jar jar = Jar.start(dir, up)) {
            jar.awaitOutput("ready in ");
            jar.awaitOutput("etcd-3 was removed from etcd's cluster");
        }
    }

    private static List<ComponentHealth> healthOf(Path dataDir) {
        try (Observer observer = Observer.of(dataDir)) {
            return new HealthCheck(observer).rows();
        }
    }
}
