package io.jarnetes.kubeclient.component;

import io.jarnetes.base.KubernetesBuild;
import io.jarnetes.base.UrgentExecutor;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.metrics.ProcessMetrics;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.net.Urls;
import io.jarnetes.net.server.ResponseWriter;
import io.jarnetes.net.server.WebRequest;
import io.jarnetes.net.server.WebServer;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;

/**
 * Serves {@code /healthz}, {@code /livez} and {@code /readyz} to everybody, and {@code /metrics} to
 * users whom the apiserver allows to read it (SubjectAccessReview), as upstream does on ports 10257
 * and 10259.
 */
public final class ServingEndpoint implements AutoCloseable {

    private static final Set<String> HEALTH = Set.of("/healthz", "/livez", "/readyz");

    private final WebServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final UrgentExecutor urgent = new UrgentExecutor("health-endpoint", threads);
    private final Metrics metrics;
    private final DelegatedAuth auth;
    private final BooleanSupplier healthy;

    private ServingEndpoint(
            ServingConfig config,
            SelfSigner signer,
            ApiClient client,
            BooleanSupplier healthy,
            Metrics metrics,
            Log log)
            throws IOException {
        this.metrics = metrics;
        this.auth = new DelegatedAuth(config.delegation(), client, metrics, log);
        this.healthy = healthy;
        ProcessMetrics.register(metrics);
        KubernetesBuild.register(metrics);
        InetSocketAddress address = new InetSocketAddress(config.address(), config.port());
        try {
            this.server =
                    new WebServer(
                            address, ServingTls.of(config, signer)::get, urgent, this::handle, log);
        } catch (TlsException e) {
            auth.close();
            throw new IOException("the serving certificate can't be used: " + e.getMessage(), e);
        } catch (IOException e) {
            auth.close();
            String where = Urls.hostPort(config.address(), config.port());
            throw new IOException(
                    "failed to create listener: failed to listen on "
                            + where
                            + ": "
                            + e.getMessage(),
                    e);
        }
    }

    /**
     * @throws IOException if the address can't be bound or the certificate can't be used
     */
    public static ServingEndpoint start(
            ServingConfig config,
            SelfSigner signer,
            ApiClient client,
            BooleanSupplier healthy,
            Metrics metrics,
            Log log)
            throws IOException {
        ServingEndpoint endpoint =
                new ServingEndpoint(config, signer, client, healthy, metrics, log);
        log.info("Serving securely on " + config.address() + ":" + endpoint.port());
        return endpoint;
    }

    public int port() {
        return server.port();
    }

    private void handle(WebRequest request, ResponseWriter response) {
        String path = request.path();
        DelegatedAuth.Verdict verdict = auth.check(request);
        if (verdict.code() != 200) {
            response.sendText(verdict.code(), "application/json", verdict.body());
        } else if (HEALTH.contains(path)) {
            health(response);
        } else if (path.equals("/metrics")) {
            response.sendText(200, Metrics.CONTENT_TYPE, metrics.text());
        } else {
            response.sendText(404, ResponseWriter.PLAIN_TEXT, "404 page not found\n");
        }
    }

    private void health(ResponseWriter response) {
        if (healthy.getAsBoolean()) {
            response.sendText(200, ResponseWriter.PLAIN_TEXT, "ok");
        } else {
            response.sendText(
                    500,
                    ResponseWriter.PLAIN_TEXT,
                    "[-]leaderElection failed: reason withheld\nhealthz check failed\n");
        }
    }

    @Override
    public void close() {
        server.close();
        auth.close();
        urgent.close();
        threads.shutdownNow();
    }
}
