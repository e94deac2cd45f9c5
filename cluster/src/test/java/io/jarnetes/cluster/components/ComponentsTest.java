package io.jarnetes.cluster.components;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Failure.Kind;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.ServerTime;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.state.ComponentStatus.State;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The supervision of components, with programs that end when the test says so. */
class ComponentsTest {

    private static final String SCHEDULER = "kube-scheduler";
    private static final String LOST = "Leaderelection lost";
    private static final Duration NEVER = Duration.ofDays(1);

    @TempDir Path dir;

    private final BlockingQueue<Run> runs = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> notices = new LinkedBlockingQueue<>();
    private final List<String> stopped = new CopyOnWriteArrayList<>();

    private final class Run implements Program {

        private final String name;
        private final CompletableFuture<Failure> error = new CompletableFuture<>();

        Run(String name) {
            this.name = name;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public int run(Invocation invocation) {
            CompletableFuture.anyOf(error, invocation.stop()).join();
            if (!error.isDone()) {
                stopped.add(name);
                return 0;
            }
            invocation.failures().accept(error.join());
            invocation.err().println("E1127 1 1 a.go:1] an error of the shutdown");
            return 1;
        }
    }

    private Components started(Duration firstPause, String... names) {
        Components components =
                new Components(
                        Stream.of(names)
                                .map(name -> new CommandLines.Line(name, name, List.of()))
                                .toList(),
                        line -> {
                            Run run = new Run(line.component());
                            runs.add(run);
                            return Component.start(line, run, dir, new ServerTime());
                        },
                        notices::add,
                        statuses -> {},
                        firstPause);
        components.startAll();
        return components;
    }

    @Test
    void aComponentThatEndsIsRestartedEvenDuringTheStart() throws InterruptedException {
        try (Components components = started(Duration.ZERO, SCHEDULER)) {
            for (int restart = 1; restart <= 3; restart++) {
                runs.take().error.complete(new Failure(Kind.NO_ANSWER, LOST));
                assertThat(notices.take())
                        .isEqualTo(
                                "kube-scheduler ended (exit status 1): %s; its log is %s; restarting it in 0 s"
                                        .formatted(LOST, dir.resolve("kube-scheduler.log")));
                assertThat(notices.take())
                        .isEqualTo("restarted kube-scheduler (restart " + restart + ")");
            }
            assertThat(components.statuses())
                    .containsExactly(new ComponentStatus(SCHEDULER, State.RUNNING, 3, LOST, null));
            assertThat(components.failed()).isNotDone();
        }
    }

    @Test
    void aWaitingComponentCanBeStartedAtOnceOrStoppedForGood() throws InterruptedException {
        try (Components components = started(NEVER, SCHEDULER)) {
            runs.take().error.complete(new Failure(Kind.NO_ANSWER, LOST));
            notices.take();
            assertThat(components.waiting()).containsExactly(SCHEDULER);
            components.start(SCHEDULER);
            components.start(SCHEDULER);
            assertThat(notices.take()).isEqualTo("started kube-scheduler");
            runs.take().error.complete(new Failure(Kind.NO_ANSWER, LOST));
            assertThat(notices.take()).contains("restarting it in 30 s");
            components.stop(SCHEDULER);
            assertThat(components.statuses())
                    .containsExactly(new ComponentStatus(SCHEDULER, State.STOPPED, 1, LOST, null));
        }
        assertThat(runs).isEmpty();
    }

    @Test
    void aRefusalEndsTheFirstStart() throws InterruptedException {
        try (Components components = started(Duration.ZERO, SCHEDULER)) {
            runs.take().error.complete(new Failure(Kind.FLAG, "Error: unknown flag: --x"));
            assertThat(components.failed().join().text())
                    .startsWith("kube-scheduler ended (exit status 1): Error: unknown flag: --x;");
        }
        assertThat(runs).isEmpty();
    }

    @Test
    void damageWaitsForARepairButAWrongFlagEndsTheStart() throws InterruptedException {
        try (Components components = started(NEVER, "etcd-1", "kube-apiserver", SCHEDULER)) {
            components.surviveFailures((_, error) -> error.kind() == Kind.FLAG);
            runs.take()
                    .error
                    .complete(new Failure(Kind.DATA_DAMAGED, "0.wal: corrupt at offset 8"));
            assertThat(notices.take()).contains("corrupt").doesNotContain("restarting");
            runs.take().error.complete(new Failure(Kind.OTHER, "ca.crt: no such file"));
            assertThat(notices.take()).contains("ca.crt", "restarting");
            components.start("etcd-1");
            assertThat(notices.take()).isEqualTo("started etcd-1");
            assertThat(components.failed()).isNotDone();
            runs.take().error.complete(new Failure(Kind.FLAG, "unknown flag: --x"));
            assertThat(components.failed().join().text()).contains("--x");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "etcd-1, FLAG, , true, true",
        "etcd-1, PORT_IN_USE, , false, true",
        "etcd-1, OTHER, , false, true",
        "etcd-1, OTHER, , true, false",
        "etcd-1, OTHER, my.crt, true, true",
        "etcd-1, OTHER, pki/ca.crt, false, false",
        "etcd-1, DATA_DAMAGED, , false, false",
        "etcd-1, DATA_INACCESSIBLE, , false, false",
        "etcd-1, FLAG_VALUE, , true, true",
        "etcd-1, REFUSED_BY_ETCD, , false, false",
        "etcd-1, CANNOT_JOIN, , false, false",
        "kube-scheduler, FLAG, , false, false"
    })
    void whatIsBlamedOnAFlagForEtcd(
            String component,
            Kind kind,
            @Nullable String file,
            boolean keysDamaged,
            boolean blamed) {
        String flag = "cert-file=" + dir.resolve("my.crt");
        String subject = file == null ? "" : dir.resolve(file).toString();
        Failure error = new Failure(kind, subject, "tls: --cert-file of a member in " + dir, "");
        ClusterSpec options =
                ClusterSpec.usual(dir)
                        .withComponents(
                                new ComponentOptions(false, Map.of("etcd", List.of(flag)), true));
        assertThat(RestartPolicy.blamesFlags(options, component, error, () -> keysDamaged))
                .isEqualTo(blamed);
    }

    @Test
    void clientsStopBeforeTheirServers() {
        Components components = started(NEVER, "etcd-1", "kube-apiserver", SCHEDULER);
        assertThatThrownBy(() -> components.stop("etcd"))
                .hasMessage(
                        "there is no component \"etcd\"; the components are etcd-1, kube-apiserver,"
                                + " kube-scheduler");
        components.close();
        assertThat(stopped).containsExactly(SCHEDULER, "kube-apiserver", "etcd-1");
        assertThat(notices).isEmpty();
        assertThatThrownBy(() -> components.start(SCHEDULER))
                .hasMessage("the control plane has stopped");
    }

    @ParameterizedTest
    @CsvSource({
        "NO_ANSWER, WAITING, WAITING",
        "REFUSED_BY_ETCD, WAITING, WAITING",
        "CRASH, WAITING, WAITING",
        "DATA_VANISHED, WAITING, WAITING",
        "PORT_IN_USE, FAILED, WAITING",
        "DATA_MISSING, FAILED, WAITING",
        "OTHER, FAILED, WAITING",
        "DISK_UNWRITABLE, FAILED, FAILED",
        "DATA_DAMAGED, FAILED, FAILED",
        "REMOVED, REMOVED, REMOVED"
    })
    void whatCanRecover(Kind kind, State duringTheStart, State later) {
        assertThat(RestartPolicy.next(kind, () -> false)).isEqualTo(duringTheStart);
        assertThat(RestartPolicy.next(kind, () -> true)).isEqualTo(later);
    }

    @Test
    void pausesGrowToALimitAndBeginAnewAfterAGoodRun() {
        BackOff backOff = new BackOff(BackOff.FIRST);
        List<Long> pauses = new ArrayList<>();
        for (int runSeconds : List.of(0, 5, 0, 119, 0, 0, 0, 120, 0)) {
            pauses.add(backOff.after(Duration.ofSeconds(runSeconds)).toSeconds());
        }
        assertThat(pauses).containsExactly(1L, 2L, 4L, 8L, 16L, 30L, 30L, 1L, 2L);
    }
}
