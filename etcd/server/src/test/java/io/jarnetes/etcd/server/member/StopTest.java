package io.jarnetes.etcd.server.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.EtcdServer;
import io.jarnetes.etcd.server.TestCluster;
import io.jarnetes.etcd.server.apply.ServerException;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.program.EtcdProgram;
import io.jarnetes.etcd.server.program.TestConfigs;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.TestPorts;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A member stops promptly, whatever it is waiting for. On an idle machine that takes a fraction of
 * a second; a member whose threads wait for each other takes 30 s.
 */
class StopTest {
    private static final long LIMIT_SECONDS = 29;

    @TempDir private Path dir;

    /**
     * Its first entries are conf changes, for each of which the apply thread waits for the raft
     * thread.
     */
    @Test
    void stopsRightAfterTheStart() throws Exception {
        List<Integer> ports = TestPorts.take(2);
        try (EtcdRuntime runtime = EtcdRuntime.create(1)) {
            for (int i = 0; i < 10; i++) {
                EtcdConfig config =
                        TestConfigs.member(
                                "m",
                                dir.resolve("m" + i),
                                TestCluster.url("http", ports.get(0)),
                                TestCluster.url("http", ports.get(1)));
                EtcdServer server = EtcdServer.start(config, runtime, Log.none());
                long begun = System.nanoTime();
                server.close();
                assertThat(Duration.ofNanos(System.nanoTime() - begun))
                        .isLessThan(Duration.ofSeconds(LIMIT_SECONDS));
            }
        }
    }

    /** The other member accepts the connection but never answers. */
    @Test
    void stopsWhileWaitingForAPeer() throws Exception {
        CompletableFuture<Void> stop = new CompletableFuture<>();
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Integer> program = program(silent.getLocalPort(), stop);
            try (Socket asked = silent.accept()) {
                stop.complete(null);
                assertThat(program.get(LIMIT_SECONDS, TimeUnit.SECONDS)).isZero();
                assertThat(asked.isClosed()).isFalse();
            }
        }
        // The start goes on once the peer is gone, and still has event loops for its ports.
        Eventually.until("the start to end", () -> err.toString().contains("closed etcd server"));
        assertThat(err.toString()).contains("serving peer traffic");
    }

    /** The owner of shared threads ends them next, and may delete the data directory. */
    @Test
    void aStopDuringTheStartLeavesNothingOnSharedThreads() throws Exception {
        CompletableFuture<Void> stop = CompletableFuture.completedFuture(null);
        try (EtcdRuntime shared = EtcdRuntime.create(1)) {
            CompletableFuture<Integer> program =
                    program(new EtcdProgram(shared), TestPorts.take(1).getFirst(), stop);
            assertThat(program.get(LIMIT_SECONDS, TimeUnit.SECONDS)).isZero();
            assertThat(err.toString()).contains("closed etcd server");
        }
    }

    /** Without the other member, it can't publish its name. */
    @Test
    void stopsWithoutAQuorum() throws Exception {
        CompletableFuture<Void> stop = new CompletableFuture<>();
        CompletableFuture<Integer> program = program(TestPorts.take(1).getFirst(), stop);
        Eventually.until(
                "the member to look for others", () -> err.toString().contains("pre-candidate"));
        stop.complete(null);
        assertThat(program.get(LIMIT_SECONDS, TimeUnit.SECONDS)).isZero();
    }

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private CompletableFuture<Integer> program(int otherPort, CompletableFuture<Void> stop)
            throws Exception {
        return program(new EtcdProgram(), otherPort, stop);
    }

    private CompletableFuture<Integer> program(
            EtcdProgram etcd, int otherPort, CompletableFuture<Void> stop) throws Exception {
        List<Integer> ports = TestPorts.take(2);
        String client = "http://127.0.0.1:" + ports.get(0);
        String peer = "http://127.0.0.1:" + ports.get(1);
        List<String> args =
                List.of(
                        "--name=a",
                        "--data-dir=" + dir.resolve("data"),
                        "--listen-client-urls=" + client,
                        "--advertise-client-urls=" + client,
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--initial-cluster=a=" + peer + ",b=http://127.0.0.1:" + otherPort);
        Invocation invocation =
                new Invocation(
                        args,
                        Map.of(),
                        new PrintStream(OutputStream.nullOutputStream()),
                        new PrintStream(err, true, StandardCharsets.UTF_8),
                        stop);
        CompletableFuture<Integer> status = new CompletableFuture<>();
        Thread.ofPlatform()
                .daemon()
                .start(() -> {
                    try {
                        status.complete(etcd.run(invocation));
                    } catch (Exception e) {
                        status.completeExceptionally(e);
                    }
                });
        return status;
    }

    /** Requests to a member that has stopped, or is stopping, always get an error. */
    @Test
    void pendingAndNewRequestsFailAfterAStop() throws Exception {
        try (TestCluster cluster = TestCluster.plain(dir, 2).startAll()) {
            EtcdMember member = cluster.server(0).member();
            cluster.stop(1);
            CompletableFuture<Void> before = member.linearizable();
            cluster.stop(0);
            for (CompletableFuture<?> asked :
                    List.of(
                            before,
                            member.core().raft().reads().await(),
                            member.raftStatus(),
                            member.moveLeader(1),
                            member.databaseSnapshot(),
                            member.compacted(Long.MAX_VALUE),
                            member.core().proposals().register(1, 0, Runnable::run))) {
                assertThatThrownBy(() -> asked.get(10, TimeUnit.SECONDS))
                        .isInstanceOf(ExecutionException.class)
                        .hasCauseInstanceOf(ServerException.class)
                        .hasMessageContaining("server stopped");
            }
        }
    }

    @Test
    void anErrorInABackgroundTaskStopsTheMember() throws Exception {
        try (TestCluster cluster = TestCluster.plain(dir, 1).startAll()) {
            EtcdServer server = cluster.server(0);
            Error error = new OutOfMemoryError("Java heap space");
            server.member()
                    .supervisor()
                    .periodic(
                            "test",
                            () -> {
                                throw error;
                            })
                    .run();
            assertThat(server.failure()).isCompletedWithValue(error);
            cluster.stop(0);
            assertThat(cluster.log(0)).contains("\"fatal\"", "Java heap space");
        }
    }
}
