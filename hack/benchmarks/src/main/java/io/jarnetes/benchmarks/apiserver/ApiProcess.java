package io.jarnetes.benchmarks.apiserver;

import io.jarnetes.base.FreePorts;
import io.jarnetes.benchmarks.measure.Contender;
import io.jarnetes.benchmarks.measure.Proc;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A kube-apiserver in a process on this machine. Several can share one etcd, each with its own
 * prefix.
 */
final class ApiProcess implements ApiConnection.Source, AutoCloseable {
    static final int READY_SECONDS = 120;

    private static final long TRY_MILLIS = 50;
    private static final long ANSWER_SECONDS = 120;

    private final Contender contender;
    private final Process process;
    private final Path log;
    private final int port;
    private final EventLoopGroup loops;
    private final SslContext tls;

    private ApiProcess(
            Contender contender,
            Process process,
            Path log,
            int port,
            EventLoopGroup loops,
            SslContext tls) {
        this.contender = contender;
        this.process = process;
        this.log = log;
        this.port = port;
        this.loops = loops;
        this.tls = tls;
    }

    /**
     * Starts the server and waits until it is ready.
     *
     * @param etcdFlags say where etcd is, and which keys in it are this server's
     * @param readySeconds how long the start may take
     */
    static ApiProcess start(
            Contender contender,
            Path work,
            Path pki,
            List<String> etcdFlags,
            EventLoopGroup loops,
            int readySeconds)
            throws IOException, InterruptedException {
        int port = FreePorts.take(1).getFirst();
        return start(contender, work, pki, etcdFlags, loops, readySeconds, port);
    }

    static ApiProcess start(
            Contender contender,
            Path work,
            Path pki,
            List<String> etcdFlags,
            EventLoopGroup loops,
            int readySeconds,
            int port)
            throws IOException, InterruptedException {
        return launch(contender, work, pki, etcdFlags, loops, port).await("/readyz", readySeconds);
    }

    /** Starts the server without waiting for it. */
    static ApiProcess launch(
            Contender contender,
            Path work,
            Path pki,
            List<String> etcdFlags,
            EventLoopGroup loops,
            int port)
            throws IOException {
        List<String> words = new ArrayList<>(contender.command());
        words.addAll(
                List.of(
                        "--bind-address=127.0.0.1",
                        "--advertise-address=127.0.0.1",
                        "--endpoint-reconciler-type=none",
                        "--secure-port=" + port,
                        "--authorization-mode=Node,RBAC",
                        "--client-ca-file=" + pki.resolve("ca.crt"),
                        "--tls-cert-file=" + pki.resolve("kube-api-server.crt"),
                        "--tls-private-key-file=" + pki.resolve("kube-api-server.key"),
                        "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
                        "--service-account-key-file=" + pki.resolve("service-accounts.crt"),
                        "--service-account-signing-key-file=" + pki.resolve("service-accounts.key"),
                        "--service-cluster-ip-range=10.0.0.0/24"));
        words.addAll(etcdFlags);
        Files.createDirectories(work);
        Path log = work.resolve("apiserver.log");
        Process process =
                new ProcessBuilder(words)
                        .directory(work.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        return new ApiProcess(
                contender, process, log, port, loops, ApiConnection.administrator(pki));
    }

    /** Waits until a path is served, and stops the server if that fails. */
    ApiProcess await(String path, int seconds) throws IOException, InterruptedException {
        try {
            poll(path, seconds);
        } catch (IOException | RuntimeException | InterruptedException e) {
            close();
            throw e;
        }
        return this;
    }

    String name() {
        return contender.name();
    }

    private void poll(String path, int seconds) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (true) {
            try (ApiConnection connection = connect()) {
                if (get(connection, path, "*/*") == 200) {
                    return;
                }
            } catch (IOException e) {
                // The server isn't listening yet.
            }
            if (!process.isAlive() || System.nanoTime() > deadline) {
                List<String> lines = Files.readAllLines(log);
                throw new IllegalStateException(
                        contender.command()
                                + (process.isAlive()
                                        ? " isn't ready after " + seconds + " s"
                                        : " has ended")
                                + "; its last output:\n"
                                + String.join(
                                        "\n",
                                        lines.subList(
                                                Math.max(0, lines.size() - 5), lines.size())));
            }
            TimeUnit.MILLISECONDS.sleep(TRY_MILLIS);
        }
    }

    @Override
    public ApiConnection connect() throws IOException, InterruptedException {
        return ApiConnection.open(loops, tls, port);
    }

    /** The CPU time that the process has used since its start. */
    double cpuMicros() {
        return Proc.cpuMicros(process.pid());
    }

    int port() {
        return port;
    }

    long pid() {
        return process.pid();
    }

    double rssMib() {
        return Proc.rssMib(process.pid());
    }

    /** Creates an object; fails if the server refuses it. */
    void create(ApiConnection connection, String path, byte[] object) {
        int status = ask(connection, "POST", path, "application/json", object);
        if (status != 201) {
            throw new IllegalStateException("POST " + path + " ended with " + status);
        }
    }

    /** Sends a GET, discards the body, and returns the status. */
    static int get(ApiConnection connection, String path, String accept) {
        return ask(connection, "GET", path, accept, null);
    }

    private static int ask(
            ApiConnection connection,
            String method,
            String path,
            String accept,
            byte @Nullable [] body) {
        CompletableFuture<Integer> status = new CompletableFuture<>();
        connection.send(method, path, accept, body, status::complete);
        return status.orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS).join();
    }

    /** Stops the server gracefully, and waits until its process has ended. */
    void stop() throws InterruptedException {
        process.destroy();
        process.waitFor();
    }

    @Override
    public void close() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }
}
