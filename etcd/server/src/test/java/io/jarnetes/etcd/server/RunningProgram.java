package io.jarnetes.etcd.server;

import io.jarnetes.base.Invocation;
import io.jarnetes.etcd.server.program.EtcdProgram;
import io.jarnetes.etcd.server.program.Extras;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.TestPorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Assumptions;

/** Runs the program {@code etcd} on a thread, with flags, variables and files like a user would. */
public final class RunningProgram implements AutoCloseable {
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final CompletableFuture<Void> stop = new CompletableFuture<>();
    private final CompletableFuture<Integer> status = new CompletableFuture<>();

    private RunningProgram(Extras extras, Map<String, String> env, List<String> args) {
        Invocation invocation =
                new Invocation(
                        args,
                        env,
                        new PrintStream(OutputStream.nullOutputStream()),
                        new PrintStream(err, true, StandardCharsets.UTF_8),
                        stop);
        Thread.ofPlatform()
                .daemon()
                .start(() -> {
                    try {
                        status.complete(new EtcdProgram(extras).run(invocation));
                    } catch (Throwable e) {
                        status.completeExceptionally(e);
                    }
                });
    }

    static RunningProgram start(Map<String, String> env, List<String> args) {
        return new RunningProgram(Extras.NONE, env, args);
    }

    public static RunningProgram start(Extras extras, List<String> args) {
        return new RunningProgram(extras, Map.of(), args);
    }

    /** The URLs and the data directory of a single member, and the flags for them. */
    public record Place(URI client, URI peer, URI other, Path data) {
        public static Place free(Path dir) throws IOException {
            List<Integer> ports = TestPorts.take(3);
            return new Place(
                    TestCluster.url("http", ports.get(0)),
                    TestCluster.url("http", ports.get(1)),
                    TestCluster.url("http", ports.get(2)),
                    dir.resolve("data"));
        }

        public List<String> flags(String... more) {
            List<String> flags =
                    new ArrayList<>(
                            List.of(
                                    "--name=a",
                                    "--data-dir=" + data,
                                    "--listen-client-urls=" + client,
                                    "--advertise-client-urls=" + client,
                                    "--listen-peer-urls=" + peer,
                                    "--initial-advertise-peer-urls=" + peer,
                                    "--initial-cluster=a=" + peer));
            flags.addAll(List.of(more));
            return flags;
        }
    }

    /** Skips the test under Wine, which unlike Windows has no Unix domain sockets. */
    static void assumeUnixSockets() throws IOException {
        try {
            SocketChannel.open(StandardProtocolFamily.UNIX).close();
        } catch (UnsupportedOperationException e) {
            Assumptions.abort("this system has no Unix domain sockets");
        }
    }

    public String log() {
        return err.toString(StandardCharsets.UTF_8);
    }

    public RunningProgram awaitReady() {
        Eventually.until(
                "the member to serve clients",
                () -> {
                    if (status.isDone()) {
                        throw new IllegalStateException("it ended: " + log());
                    }
                    return log().contains("ready to serve client requests");
                });
        return this;
    }

    static HttpResponse<String> get(URI base, String path) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(
                    HttpRequest.newBuilder(base.resolve(path)).build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    /** The exit status, once it has ended by itself. */
    public int awaitEnd() {
        Eventually.until("the program's end", status::isDone);
        return status.join();
    }

    @Override
    public void close() {
        stop.complete(null);
        awaitEnd();
    }
}
