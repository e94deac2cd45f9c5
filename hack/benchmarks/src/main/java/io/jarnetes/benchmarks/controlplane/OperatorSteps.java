package io.jarnetes.benchmarks.controlplane;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.net.client.RemoteRequest;
import io.jarnetes.net.client.RemoteResponse;
import io.jarnetes.net.client.RemoteServer;
import io.jarnetes.net.client.WholeResponse;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.net.server.ResponseWriter;
import io.jarnetes.net.server.WebRequest;
import io.jarnetes.net.server.WebServer;
import io.jarnetes.text.pem.Pem;
import io.netty.handler.ssl.SslContext;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The first requests of an operator's test. Each step returns its milliseconds. The objects differ
 * from those on which the start-up caches are trained.
 */
@SuppressWarnings("InlineFormatString") // too long for a method
final class OperatorSteps implements AutoCloseable {
    private static final int POLL_MILLIS = 5;
    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String DEFINITIONS =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String SECRETS = "/api/v1/namespaces/default/secrets";
    private static final String CONDITION = "\"NamesAccepted\"";
    private static final String REFUSAL = "refused by the benchmark";

    private static final String DEFINITION =
            """
            {"metadata":{"name":"pools.%1$s"},"spec":{"group":"%1$s","scope":"Cluster",
            "names":{"plural":"pools","kind":"Pool"},"versions":[{"name":"v1","served":true,"storage":true,
            "schema":{"openAPIV3Schema":{"type":"object","properties":{"spec":{"type":"object",
            "properties":{"min":{"type":"integer"},"max":{"type":"integer"}},
            "x-kubernetes-validations":[%2$s]}}}}}]}}
            """;
    private static final String WEBHOOK =
            """
            {"metadata":{"name":"bench"},"webhooks":[{"name":"hook.bench.test","sideEffects":"None",
            "admissionReviewVersions":["v1"],"clientConfig":{"url":"https://127.0.0.1:%d","caBundle":"%s"},
            "rules":[{"apiGroups":[""],"apiVersions":["v1"],"resources":["secrets"],"operations":["CREATE"]}]}]}
            """;

    private final Cluster cluster;
    private final Path pki;
    private final RemoteServer api;

    /** The duration of the last request. */
    private double requestMillis;

    OperatorSteps(Cluster cluster) throws IOException {
        this.cluster = cluster;
        pki = cluster.folder.resolve("data/pki");
        api =
                RemoteServer.at(
                        URI.create(KubeConfig.load(pki.resolve("admin.kubeconfig")).server()),
                        new SocketTls(identity("admin"), Pem.certificates(pki.resolve("ca.crt"))));
        connect();
    }

    /** Keeps the TLS handshake out of the next step. */
    private void connect() throws IOException {
        require(200, call("GET", "/version", ""));
    }

    private Tls.Identity identity(String name) {
        return Tls.Identity.read(pki.resolve(name + ".crt"), pki.resolve(name + ".key"));
    }

    /** Creates a CRD, and waits until it is established. */
    double define(String group, String rules) throws IOException, InterruptedException {
        return create(group, rules) + await(group, "InitialNamesAccepted");
    }

    double create(String group, String rules) throws IOException {
        require(201, call("POST", DEFINITIONS, DEFINITION.formatted(group, rules)));
        return requestMillis;
    }

    double awaitConditions(String group) throws IOException, InterruptedException {
        return await(group, CONDITION);
    }

    private double await(String group, String words) throws IOException, InterruptedException {
        return repeatUntil(words, "GET", DEFINITIONS + "/pools." + group, "");
    }

    /** When a watch got a CRD's first event, and the first with a condition. */
    record Seen(long addedNanos, long conditionNanos) {}

    CompletableFuture<Seen> watchConditions() throws IOException {
        RemoteResponse watch = send("GET", DEFINITIONS + "?watch=true&resourceVersion=0", "");
        connect();
        return CompletableFuture.supplyAsync(
                () -> {
                    try (watch) {
                        Iterator<String> events =
                                new BufferedReader(new InputStreamReader(watch.body(), UTF_8))
                                        .lines()
                                        .iterator();
                        String event = events.next();
                        long added = System.nanoTime();
                        while (!event.contains(CONDITION)) {
                            event = events.next();
                        }
                        return new Seen(added, System.nanoTime());
                    }
                },
                Thread.ofPlatform().daemon()::start);
    }

    double apply() throws IOException {
        String secret =
                """
                {"apiVersion":"v1","kind":"Secret","metadata":{"name":"a"},"data":{"a":"Yg=="}}
                """;
        require(201, call("PATCH", SECRETS + "/a?fieldManager=bench", secret));
        return requestMillis;
    }

    /** The object is applied, because upstream delays a POST to a new CRD by two seconds. */
    double breakRule() throws IOException, InterruptedException {
        String rule = "{\"rule\":\"self.min < self.max\",\"message\":\"" + REFUSAL + "\"}";
        String pool =
                """
                {"apiVersion":"cel.test/v1","kind":"Pool","metadata":{"name":"a"},"spec":{"min":2,"max":1}}
                """;
        return define("cel.test", rule)
                + repeatUntil(
                        REFUSAL, "PATCH", "/apis/cel.test/v1/pools/a?fieldManager=bench", pool);
    }

    /** Only the first request that reaches the webhook counts. */
    double callWebhook() throws IOException, InterruptedException {
        SslContext tls = Tls.server(identity("kube-api-server"), Tls.Protocol.DEFAULT, "http/1.1");
        String ca = Base64.getEncoder().encodeToString(Files.readAllBytes(pki.resolve("ca.crt")));
        InetSocketAddress address = new InetSocketAddress("127.0.0.1", 0);
        try (WebServer server =
                new WebServer(
                        address,
                        () -> tls,
                        Thread::startVirtualThread,
                        OperatorSteps::refuse,
                        Log.none())) {
            String path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
            require(201, call("POST", path, WEBHOOK.formatted(server.port(), ca)));
            repeatUntil(REFUSAL, "POST", SECRETS, "{\"metadata\":{\"generateName\":\"b\"}}");
            return requestMillis;
        }
    }

    private static void refuse(WebRequest request, ResponseWriter response) {
        ObjectNode review = (ObjectNode) JsonMapper.shared().readTree(request.body());
        ObjectNode verdict = review.putObject("response").put("allowed", false);
        verdict.set("uid", review.remove("request").path("uid"));
        verdict.putObject("status").put("message", REFUSAL);
        response.sendText(200, "application/json", review.toString());
    }

    private double repeatUntil(String words, String method, String path, String body)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        cluster.await(
                words + " from " + path,
                POLL_MILLIS,
                () -> call(method, path, body).text(UTF_8).contains(words));
        return Processes.millisSince(began);
    }

    private WholeResponse call(String method, String path, String body) throws IOException {
        long began = System.nanoTime();
        try (RemoteResponse response = send(method, path, body)) {
            return new WholeResponse(response, MAX_BODY_BYTES);
        } finally {
            requestMillis = Processes.millisSince(began);
        }
    }

    private RemoteResponse send(String method, String path, String body) throws IOException {
        String type = method.equals("PATCH") ? "application/apply-patch+yaml" : "application/json";
        var headers = List.of(Map.entry("Content-Type", type));
        return api.send(
                new RemoteRequest(method, path, headers, body.getBytes(UTF_8), false), LIMIT);
    }

    private static void require(int status, WholeResponse response) throws IOException {
        if (response.status() != status) {
            throw new IOException("status " + response.status() + ": " + response.text(UTF_8));
        }
    }

    @Override
    public void close() {
        api.close();
    }
}
