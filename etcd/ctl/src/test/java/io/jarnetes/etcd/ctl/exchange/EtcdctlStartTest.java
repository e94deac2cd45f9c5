package io.jarnetes.etcd.ctl.exchange;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Invocation;
import io.jarnetes.etcd.access.rpc.BlockingCall;
import io.jarnetes.etcd.access.rpc.BlockingConnection;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.access.rpc.Wire;
import io.jarnetes.etcd.ctl.etcdctl.EtcdctlProgram;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.server.start.ServerProgram;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A start of etcdctl must only load the classes that it needs. */
class EtcdctlStartTest {
    private static final Pattern UNWANTED =
            Pattern.compile(
                    "io\\.jarnetes\\.etcd\\.(server|storage|raft|client)\\."
                            + "|io\\.(netty|grpc)\\.|sun\\.security\\.ssl\\.");

    @TempDir Path folder;

    /** The program that the process runs. */
    static final class Main {
        private Main() {}

        public static void main(String[] args) {
            int status =
                    new EtcdctlProgram(System.in)
                            .run(
                                    new Invocation(
                                            List.of(args),
                                            System.getenv(),
                                            System.out,
                                            System.err,
                                            new CompletableFuture<>()));
            System.out.flush();
            Runtime.getRuntime().halt(status);
        }
    }

    @Test
    void aGetLoadsNoServerAndNoNetty() throws Exception {
        Place place = Place.cluster(folder, 1).getFirst();
        try (Server server = Server.start(ServerProgram.ours("3.6"), place)) {
            Process process =
                    new ProcessBuilder(
                                    Path.of(System.getProperty("java.home"), "bin", "java")
                                            .toString(),
                                    "-XX:TieredStopAtLevel=1",
                                    "-Xlog:class+load:stdout:none",
                                    "-cp",
                                    System.getProperty("java.class.path"),
                                    Main.class.getName(),
                                    "get",
                                    "foo",
                                    "--endpoints=" + place.clientUrl())
                            .redirectErrorStream(true)
                            .start();
            String said = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.waitFor()).as(said).isZero();
            assertThat(said.lines().filter(line -> line.contains("EtcdctlProgram"))).isNotEmpty();
            assertThat(said.lines().filter(line -> UNWANTED.matcher(line).lookingAt())).isEmpty();
            server.end(false);
        }
    }

    /** Values larger than HTTP/2's flow-control windows, in both directions. */
    @Test
    void largeValuesAreSentAndReceived() {
        Place place = Place.cluster(folder, 1).getFirst();
        String value = "0123456789abcdef".repeat(80_000);
        try (Server server = Server.start(ServerProgram.ours("3.6"), place)) {
            for (int i = 0; i < 8; i++) {
                assertThat(call(place, value, "put", "k" + i)).isEqualTo("OK\n");
            }
            assertThat(call(place, "", "get", "k", "--prefix", "--print-value-only"))
                    .isEqualTo((value + "\n").repeat(8));
            server.end(false);
        }
    }

    /** Simulates a connection that wasn't used for a minute: the member is pinged and answers. */
    @Test
    void anIdleConnectionStaysUsable() throws Exception {
        Place place = Place.cluster(folder, 1).getFirst();
        try (Server server = Server.start(ServerProgram.ours("3.6"), place);
                Socket socket = new Socket("127.0.0.1", place.clientPort());
                BlockingConnection connection =
                        new BlockingConnection(
                                new Wire(
                                        socket.getInputStream(),
                                        socket.getOutputStream(),
                                        socket,
                                        false,
                                        "localhost",
                                        ""),
                                Duration.ofHours(-1),
                                Duration.ofMinutes(30),
                                Deadline.in(Duration.ofMinutes(1)));
                BlockingCall call =
                        connection.start(
                                "/etcdserverpb.Maintenance/Status",
                                Map.of(),
                                Deadline.in(Duration.ofMinutes(1)))) {
            call.send(new byte[0], true);
            assertThat(call.receive()).isNotEmpty();
            server.end(false);
        }
    }

    private static String call(Place place, String input, String... args) {
        Ctl.Running running =
                new Ctl.Ours("3.6")
                        .start(
                                List.of(args),
                                Map.of("ETCDCTL_ENDPOINTS", place.clientUrl()),
                                input);
        assertThat(running.await()).as(running.err()).isZero();
        return running.out();
    }
}
