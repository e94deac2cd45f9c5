package io.jarnetes.cluster.network;

import io.jarnetes.cluster.text.UserException;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Queries a component over HTTP, to see whether it is ready. */
public final class ApiProbe implements AutoCloseable {

    /**
     * The time limit while a control plane starts. On a slow machine, a shorter one would give up
     * the same request again and again.
     */
    public static final Duration STARTING = Duration.ofSeconds(30);

    /** Ignores Secrets that can't be decrypted, because the rest of the cluster still works. */
    public static final String READY = "/readyz?exclude=informer-sync";

    public static final String READS_SECRETS = "/readyz/informer-sync";

    private final ApiClient connection;
    private final ApiClient client;
    private final Duration limit;
    private volatile boolean timedOut;

    private ApiProbe(KubeConfig config, Duration limit) {
        try {
            connection = ApiClient.connect(config, "jarnetes");
        } catch (IOException e) {
            throw new IllegalStateException("a certificate can't be used", e);
        }
        this.client = connection.withTimeout(limit);
        this.limit = limit;
    }

    /**
     * A probe of the API server.
     *
     * @param limit for each request
     */
    public static ApiProbe administrator(String server, PkiDirectory pki, Duration limit) {
        try {
            return withAdminFiles(server, pki, limit);
        } catch (TlsException | IllegalStateException e) {
            // `up` replaces the administrator's key and certificate shortly after the first start.
            pki.awaitReplacement("admin");
            return withAdminFiles(server, pki, limit);
        }
    }

    private static ApiProbe withAdminFiles(String server, PkiDirectory pki, Duration limit) {
        return new ApiProbe(
                identified(
                        server, pki.certificate("admin"), pki.key("admin"), pki.certificate("ca")),
                limit);
    }

    /**
     * A probe of one member of etcd.
     *
     * @param pki null if etcd speaks plain HTTP
     */
    public static ApiProbe member(String endpoint, @Nullable PkiDirectory pki, Duration limit) {
        return new ApiProbe(
                pki == null
                        ? new KubeConfig(endpoint, null, null, null, null, false)
                        : identified(
                                endpoint,
                                pki.certificate("etcd/healthcheck-client"),
                                pki.key("etcd/healthcheck-client"),
                                pki.certificate("etcd/ca")),
                limit);
    }

    private static KubeConfig identified(
            String server, Path certificate, Path key, Path authority) {
        try {
            return KubeConfig.certificate(
                    server,
                    Files.readString(authority),
                    Files.readString(certificate),
                    Files.readString(key));
        } catch (IOException e) {
            throw UserException.because("a certificate can't be read", e);
        }
    }

    /**
     * For a server whose certificate no known authority has signed, as that of {@code /healthz} and
     * metrics. It runs on this machine, and gets no credentials.
     */
    public static ApiProbe selfSigned(String server, Duration limit) {
        return new ApiProbe(new KubeConfig(server, null, null, null, null, true), limit);
    }

    /** A probe of the API server with a component's own credentials. */
    public static ApiProbe of(Path kubeconfig, Duration limit) throws IOException {
        return new ApiProbe(KubeConfig.load(kubeconfig), limit);
    }

    /** For other requests, on the same connection and with the same time limit. */
    public ApiClient client() {
        return client;
    }

    /** The body of a successful GET; empty if it fails. */
    public Optional<String> get(String path) {
        Answer answer = ask(path);
        return answer.ok() ? Optional.of(answer.text()) : Optional.empty();
    }

    public Answer ask(String path) {
        long began = System.nanoTime();
        try {
            return Answer.success(client.text(path));
        } catch (ApiException e) {
            if (System.nanoTime() - began >= limit.toNanos()) {
                timedOut = true;
            }
            return failure(e);
        }
    }

    /**
     * @param method POST or PUT
     */
    public Answer send(String method, String path, ObjectNode body) {
        return send(client, method, path, body);
    }

    private static Answer send(ApiClient client, String method, String path, ObjectNode body) {
        try {
            return new Answer(
                    200,
                    "",
                    Answer.success(client.text(method, path, GoJson.compact(body))).json());
        } catch (ApiException e) {
            return failure(e);
        }
    }

    /**
     * Asks the API server whether it would accept a write, which it doesn't store.
     *
     * @param user the user to impersonate; empty for no impersonation
     */
    public Answer dryRun(String user, String method, String path, ObjectNode body, Duration time) {
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        if (!user.isEmpty()) {
            headers.add(Map.entry("impersonate-user", user));
        }
        if (user.startsWith("system:node:")) {
            headers.add(Map.entry("impersonate-group", "system:nodes"));
        }
        return send(
                client.withTimeout(time).withHeaders(headers), method, path + "?dryRun=All", body);
    }

    private static Answer failure(ApiException e) {
        return new Answer(
                e.code(),
                String.valueOf(e.getMessage()),
                e.status() instanceof ObjectNode status ? status : Trees.object());
    }

    public boolean isReady() {
        return ask(READY).ok();
    }

    /** What to say of a server that hasn't answered: it may be gone, or only slow. */
    public String noAnswer() {
        return timedOut ? noAnswerIn(limit) : "no answer";
    }

    public static String noAnswerIn(Duration limit) {
        return "no answer in " + limit.toSeconds() + " s";
    }

    /** Whether the server answers at all, even with an error. */
    public boolean answers() {
        try {
            client.text("/readyz");
            return true;
        } catch (ApiException e) {
            return e.code() != 0;
        }
    }

    @Override
    public void close() {
        connection.close();
    }
}
