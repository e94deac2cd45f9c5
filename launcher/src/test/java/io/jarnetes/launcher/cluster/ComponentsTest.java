package io.jarnetes.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.ServerTime;
import io.jarnetes.launcher.ComponentOptions;
import io.jarnetes.launcher.ComponentStatus;
import io.jarnetes.launcher.ComponentStatus.State;
import io.jarnetes.launcher.UpOptions;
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
        private final CompletableFuture<String> error = new CompletableFuture<>();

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
            invocation.err().println(error.join());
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
                runs.take().error.complete(LOST);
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
            runs.take().error.complete(LOST);
            notices.take();
            assertThat(components.waiting()).containsExactly(SCHEDULER);
            components.start(SCHEDULER);
            components.start(SCHEDULER);
            assertThat(notices.take()).isEqualTo("started kube-scheduler");
            runs.take().error.complete(LOST);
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
            runs.take().error.complete("Error: unknown flag: --x");
            assertThat(components.failed().join())
                    .startsWith("kube-scheduler ended (exit status 1): Error: unknown flag: --x;");
        }
        assertThat(runs).isEmpty();
    }

    @Test
    void damageWaitsForARepairButAWrongFlagEndsTheStart() throws InterruptedException {
        try (Components components = started(NEVER, "etcd-1", "kube-apiserver", SCHEDULER)) {
            components.surviveFailures((_, error) -> error.contains("flag"));
            runs.take().error.complete("0.wal: corrupt at offset 8");
            assertThat(notices.take()).contains("corrupt").doesNotContain("restarting");
            runs.take().error.complete("ca.crt: no such file");
            assertThat(notices.take()).contains("ca.crt", "restarting");
            components.start("etcd-1");
            assertThat(notices.take()).isEqualTo("started etcd-1");
            assertThat(components.failed()).isNotDone();
            runs.take().error.complete("unknown flag: --x");
            assertThat(components.failed().join()).contains("--x");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "etcd-1, nope=1, flag provided but not defined: -nope, true",
        "etcd-1, election-timeout=1, the time-out is too short, true",
        "etcd-1, cert-file=my.crt, tls: open my.crt: no such file, true",
        "etcd-1, member-x=1, flag provided but not defined: -member-x, true",
        "etcd-1, snapshot-count=8, 0.wal: corrupt at offset 8, false",
        "etcd-1, snapshot-count=8, tls: private key does not match public key, false",
        "kube-scheduler, snapshot-count=8, anything, false"
    })
    void whatIsBlamedOnAFlagForEtcd(String component, String flag, String error, boolean blamed) {
        UpOptions options =
                UpOptions.usual(dir)
                        .withComponents(
                                new ComponentOptions(false, Map.of("etcd", List.of(flag)), true));
        assertThat(RestartPolicy.blamesFlags(options, component, error)).isEqualTo(blamed);
    }

    @Test
    void anApiServerThatEtcdRefusesIsRestartedWhateverItsFlags() {
        UpOptions options =
                UpOptions.usual(dir)
                        .withComponents(
                                new ComponentOptions(
                                        false, Map.of("kube-apiserver", List.of("v=2")), true));
        String error =
                "etcd at https://127.0.0.1:2379 refuses the API server: time ran out after 600 s: etcdserver: permission denied";
        assertThat(RestartPolicy.blamesFlags(options, "kube-apiserver", error)).isFalse();
        assertThat(RestartPolicy.next(error, false)).isEqualTo(State.WAITING);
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
        "leaderelection lost, WAITING, WAITING",
        "etcd at https://127.0.0.1:2379 does not answer: deadline exceeded, WAITING, WAITING",
        "Shutting down after a fatal error in a controller, WAITING, WAITING",
        "bind: address already in use, FAILED, WAITING",
        "the member stops because of a fatal error: db: no space left on device, FAILED, FAILED",
        "failed to start etcd: 0.wal: corrupt at offset 8, FAILED, FAILED",
        "the member has been permanently removed from the cluster, REMOVED, REMOVED"
    })
    void whatCanRecover(String reason, State duringTheStart, State later) {
        assertThat(RestartPolicy.next(reason, false)).isEqualTo(duringTheStart);
        assertThat(RestartPolicy.next(reason, true)).isEqualTo(later);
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
