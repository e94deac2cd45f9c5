package io.jarnetes.apiserver.server.webhook;

import io.jarnetes.base.FieldTypes;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.metrics.RestClientMetrics;
import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.Urls;
import io.jarnetes.net.client.RemoteRequest;
import io.jarnetes.net.client.RemoteResponse;
import io.jarnetes.net.client.RemoteServer;
import io.jarnetes.net.kubeconfig.Credentials;
import io.jarnetes.net.kubeconfig.KubeConfig;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Calls the server in a kubeconfig file, which receives objects and responds with objects. */
public final class KubeconfigServer implements AutoCloseable {

    private static final JsonMapper MAPPER = JsonMapper.builder().build();
    private static final int MAX_BYTES = 3 << 20;
    private static final int ATTEMPTS = 5;
    private static final double FACTOR = 1.5;

    private final RemoteServer server;
    private final String url;
    private final String target;
    private final Duration timeout;
    private final Duration backoff;
    private final Credentials credentials;
    private final RestClientMetrics metrics;

    /** The response isn't what was expected. */
    private static final class RefusedException extends IOException {

        private static final long serialVersionUID = 1;

        private final boolean transientFailure;

        RefusedException(String message, boolean transientFailure) {
            super(message);
            this.transientFailure = transientFailure;
        }
    }

    /**
     * @param timeout the limit of one call
     * @param backoff the pause before the second attempt, after a failure that may be temporary; it
     *     grows with each attempt
     * @throws IOException when a file can't be read
     */
    public KubeconfigServer(KubeConfig config, Duration timeout, Duration backoff, Metrics metrics)
            throws IOException {
        URI at = URI.create(config.server());
        URI proxy = config.proxy();
        this.credentials = config.credentials();
        Supplier<SocketTls> contexts = credentials.tls(SocketTls::new);
        RemoteServer.TlsSource tls = Urls.isHttps(at) ? contexts::get : () -> null;
        this.server =
                proxy == null
                        ? RemoteServer.following(
                                Urls.authority(at), config.serverName(), RemoteServer.to(at), tls)
                        : RemoteServer.behind(proxy, at, config.serverName(), tls);
        String separator = at.getRawQuery() == null ? "?" : "&";
        this.target = Urls.target(at) + separator + "timeout=" + timeout.toSeconds() + "s";
        this.url = at.getScheme() + "://" + Urls.authority(at) + target;
        this.timeout = timeout;
        this.backoff = backoff;
        this.metrics = new RestClientMetrics(metrics, Urls.authority(at));
    }

    /**
     * Posts a review, and returns the status of the response.
     *
     * @param fields of the response, which may have further ones
     * @throws IOException also if the response is of another kind, or has values of a wrong type
     */
    public JsonNode review(JsonNode review, FieldTypes fields) throws IOException {
        ObjectNode response = post(review);
        List<String> errors = new ArrayList<>(fields.check(response).mistyped());
        for (String field : List.of("apiVersion", "kind")) {
            String found = Trees.text(response, field);
            if (!found.isEmpty() && !found.equals(Trees.text(review, field))) {
                errors.add(field + " must be " + Trees.text(review, field) + ", not " + found);
            }
        }
        if (!errors.isEmpty()) {
            throw new IOException("invalid response of " + url + ": " + String.join(", ", errors));
        }
        return response.path("status");
    }

    /**
     * Posts an object, and tries again if that may help.
     *
     * @return the response; an empty object for none
     * @throws IOException in the words of Go's client
     */
    public ObjectNode post(JsonNode object) throws IOException {
        byte[] body = object.toString().getBytes(StandardCharsets.UTF_8);
        double pause = backoff.toMillis();
        for (int i = 1; ; i++) {
            try {
                return once(body);
            } catch (IOException e) {
                boolean passing =
                        e instanceof RefusedException refused
                                ? refused.transientFailure
                                : String.valueOf(e.getMessage()).endsWith("EOF");
                if (i == ATTEMPTS || !passing) {
                    throw e;
                }
            }
            try {
                Thread.sleep((long) pause);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("context canceled", e);
            }
            pause *= FACTOR;
        }
    }

    private ObjectNode once(byte[] body) throws IOException {
        List<Map.Entry<String, String>> headers = credentials.headers();
        headers.add(Map.entry("Accept", "application/json, */*"));
        headers.add(Map.entry("Content-Type", "application/json"));
        RemoteRequest request = new RemoteRequest("POST", target, headers, body, true);
        long start = System.nanoTime();
        int status = RestClientMetrics.NO_RESPONSE;
        boolean later;
        String text;
        try (RemoteResponse answer = server.send(request, timeout)) {
            status = answer.status();
            credentials.answered(status);
            later = !answer.header("Retry-After").isEmpty();
            text = new String(answer.read(MAX_BYTES), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IOException("Post \"" + url + "\": " + e.getMessage(), e);
        } finally {
            metrics.ended("POST", status, start);
        }
        JsonNode tree = tree(text);
        if (status / 100 != 2) {
            String why = Trees.text(tree, "message");
            throw new RefusedException(
                    why.isEmpty() ? ServerErrors.text(status, text.strip()) : why,
                    later || status == 429 || status == 500 || status == 504);
        }
        if (tree instanceof ObjectNode object) {
            return object;
        }
        if (text.isBlank()) {
            return Trees.object();
        }
        throw new RefusedException("the server at " + url + " didn't return a JSON object", false);
    }

    private static JsonNode tree(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JacksonException e) {
            return Trees.array();
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
