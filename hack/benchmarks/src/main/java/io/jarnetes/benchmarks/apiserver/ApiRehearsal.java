package io.jarnetes.benchmarks.apiserver;

import static io.jarnetes.benchmarks.apiserver.ApiObjects.JSON;
import static io.jarnetes.benchmarks.apiserver.ApiObjects.PROTOBUF;
import static io.jarnetes.benchmarks.apiserver.ApiObjects.TABLE;
import static io.jarnetes.benchmarks.apiserver.ApiObjects.bytes;

import io.jarnetes.base.NettyTransport;
import io.jarnetes.benchmarks.measure.Contender;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Programs;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The training run for kube-apiserver's start-up cache. It starts the server, sends it the usual
 * requests of kubectl and of Go's clients, often enough for the cache to get their profiles, and
 * stops it.
 *
 * <p>The launcher's {@code Recipes} calls it with {@code WORK PKI ETCD-URL COMMAND...}. The member
 * of etcd uses the certificates in PKI.
 */
final class ApiRehearsal {
    private static final String NAMESPACE = "rehearsal";

    /** A profile ends when its method is compiled, so the kinds of requests take turns. */
    private static final int ROUNDS = 20;

    private static final int OBJECTS_PER_ROUND = 150;
    private static final int EDITS_PER_ROUND = 2;
    private static final long ANSWER_SECONDS = 120;

    private final ApiProcess server;
    private final ApiConnection connection;
    private final ApiRequests clients;

    private ApiRehearsal(ApiProcess server, ApiConnection connection, ApiRequests clients) {
        this.server = server;
        this.connection = connection;
        this.clients = clients;
    }

    /**
     * @param prefix of the objects' names, which end with a number
     * @param wire the encoding that Go's clients choose for this kind
     */
    private record Kind(ApiRequests.Form creation, String prefix, String wire) {
        String collection() {
            return creation.path().of(0);
        }

        String path(long number) {
            return collection() + "/" + prefix + number;
        }
    }

    public static void main(String[] args) throws Exception {
        Path pki = Path.of(args[1]);
        List<String> etcd =
                List.of(
                        "--etcd-servers=" + args[2],
                        "--etcd-cafile=" + pki.resolve("etcd/ca.crt"),
                        "--etcd-certfile=" + pki.resolve("apiserver-etcd-client.crt"),
                        "--etcd-keyfile=" + pki.resolve("apiserver-etcd-client.key"),
                        "--encryption-provider-config=" + pki.resolve("encryption-config.yaml"));
        Contender contender = new Contender("Jarnetes", List.of(args).subList(3, args.length));
        var loops = new MultiThreadIoEventLoopGroup(1, NettyTransport.ioHandlers());
        // The start has no limit here: the training waits for as long as there is progress.
        try (ApiProcess server =
                ApiProcess.start(
                        contender, Path.of(args[0]), pki, etcd, loops, Integer.MAX_VALUE)) {
            playOperator(server, pki);
            try (ApiConnection connection = server.connect();
                    ApiRequests clients = new ApiRequests(server)) {
                new ApiRehearsal(server, connection, clients).play();
            }
            // The JVM writes the cache when it ends.
            server.stop();
        } finally {
            loops.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
        }
    }

    /**
     * That rehearsal is a program in the jar, because this module is built without the launcher.
     */
    private static void playOperator(ApiProcess server, Path pki)
            throws IOException, InterruptedException {
        Processes.output(
                List.of(
                        Programs.JAVA,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "io.jarnetes.launcher.install.OperatorRehearsal",
                        "https://127.0.0.1:" + server.port(),
                        pki.toString()));
    }

    private void play() throws IOException, InterruptedException {
        ApiObjects.createNamespace(server, NAMESPACE);
        ApiObjects.define(server);
        List<Kind> kinds =
                List.of(
                        new Kind(ApiObjects.configMaps(NAMESPACE), "settings-", PROTOBUF),
                        new Kind(ApiObjects.pods(NAMESPACE), "web-", PROTOBUF),
                        new Kind(ApiObjects.customResources(NAMESPACE), "settings-", JSON));
        for (String path : List.of("/version", "/api", "/apis", "/openapi/v3")) {
            call("GET", path, JSON, JSON, null);
        }
        for (Kind kind : kinds) {
            String accept = kind.wire + ";stream=watch";
            connection.send("GET", kind.collection() + "?watch=true", accept, null, status -> {});
        }
        for (int round = 0; round < ROUNDS; round++) {
            for (Kind kind : kinds) {
                play(kind, (long) round * OBJECTS_PER_ROUND);
            }
        }
    }

    private void play(Kind kind, long first) throws InterruptedException {
        clients.run(kind.creation, first, OBJECTS_PER_ROUND, () -> 0);
        var read = new ApiRequests.Form("GET", 200, kind::path, number -> null);
        clients.run(read, first, OBJECTS_PER_ROUND / 2, () -> 0);
        for (int i = 0; i < EDITS_PER_ROUND; i++) {
            String path = kind.path(first + i);
            call("PUT", path, kind.wire, kind.wire, call("GET", path, kind.wire, JSON, null));
            byte[] label = bytes("{\"metadata\":{\"labels\":{\"tier\":\"front\"}}}");
            call("PATCH", path, JSON, "application/merge-patch+json", label);
            call("DELETE", path, kind.wire, JSON, null);
        }
        for (String accept : List.of(kind.wire, TABLE)) {
            call("GET", kind.collection() + "?limit=20&labelSelector=app", accept, JSON, null);
        }
    }

    /** Returns the body of the answer, which must be a success. */
    private byte[] call(
            String method, String path, String accept, String type, byte @Nullable [] body) {
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        CompletableFuture<Integer> ended = new CompletableFuture<>();
        connection.send(
                method,
                path,
                accept,
                type,
                body,
                new ApiConnection.Answer() {
                    @Override
                    public void data(ByteBuf part) {
                        answer.writeBytes(ByteBufUtil.getBytes(part));
                    }

                    @Override
                    public void end(int status) {
                        ended.complete(status);
                    }
                });
        int status = ended.orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS).join();
        if (status != 200) {
            throw new IllegalStateException(method + " " + path + " ended with " + status);
        }
        return answer.toByteArray();
    }
}
