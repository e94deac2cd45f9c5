package io.jarnetes.apiserver.server.webhook;

import io.jarnetes.base.FieldTypes;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.metrics.RestClientMetrics;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.Urls;
import io.jarnetes.net.client.RemoteServer;
import io.jarnetes.net.client.RetryAfter;
import io.jarnetes.net.client.WebhookClient;
import io.jarnetes.net.client.WholeResponse;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.text.Excerpt;
import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Calls the server in a kubeconfig file, which receives objects and responds with objects. */
public final class KubeconfigServer implements AutoCloseable {

    private static final JsonMapper MAPPER = JsonMapper.builder().build();
    private static final int MAX_BYTES = 3 << 20;
    private static final int ATTEMPTS = 5;

    /** For all attempts together, because a client waits. It is upstream's limit for a token. */
    private static final Duration REVIEW_LIMIT = Duration.ofSeconds(30);

    /** The reasons of a Status after which upstream asks for a review again. */
    private static final Set<String> TEMPORARY =
            Set.of("InternalError", "ServerTimeout", "Timeout", "TooManyRequests");

    private final WebhookClient server;
    private final LargeAnswers largeAnswers = new LargeAnswers();
    private final URI url;
    private final Duration timeout;
    private final Duration backoff;

    /** The response isn't what was expected. */
    private static final class RefusedException extends IOException {

        private static final long serialVersionUID = 1;

        private final boolean transientFailure;

        RefusedException(String message, boolean transientFailure) {
            super(Excerpt.of(message));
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
        String separator = at.getRawQuery() == null ? "?" : "&";
        String target = Urls.target(at) + separator + "timeout=" + timeout.toSeconds() + "s";
        this.url = URI.create(at.getScheme() + "://" + Urls.authority(at) + target);
        this.timeout = timeout;
        this.backoff = backoff;
        this.server =
                new WebhookClient(
                        url,
                        config.credentials(),
                        servers(config, Urls.host(at)),
                        new RestClientMetrics(metrics, Urls.authority(at)));
    }

    private static WebhookClient.Servers servers(KubeConfig config, String host) {
        // A tls-server-name also holds for the targets of redirects.
        boolean named = !config.serverName().equals(host);
        return (at, tls) -> {
            String name = named ? config.serverName() : Urls.host(at);
            return RemoteServer.via(config.proxy(at), at, name, RemoteServer.to(at), tls);
        };
    }

    /**
     * Posts a review, and returns the status of the response.
     *
     * @param fields of the response, which may have further ones
     * @throws IOException also if the response is of another kind, or has values of a wrong type
     */
    public JsonNode review(JsonNode review, FieldTypes fields) throws IOException {
        JsonNode answer = post(review, KubeconfigServer::isTemporary, REVIEW_LIMIT);
        if (!(answer instanceof ObjectNode response)) {
            throw new RefusedException(
                    "the server at " + url + " didn't return a JSON object", false);
        }
        List<String> errors = new ArrayList<>(fields.check(response).mistyped());
        for (String field : List.of("apiVersion", "kind")) {
            String found = Trees.text(response, field);
            if (!found.isEmpty() && !found.equals(Trees.text(review, field))) {
                errors.add(field + " must be " + Trees.text(review, field) + ", not " + found);
            }
        }
        if (!errors.isEmpty()) {
            throw new IOException(
                    "invalid response of " + url + ": " + Excerpt.of(String.join(", ", errors)));
        }
        return response.path("status");
    }

    private static boolean isTemporary(IOException failure) {
        return failure instanceof RefusedException refused
                ? refused.transientFailure
                : failure.getCause() instanceof EOFException;
    }

    /**
     * Posts audit events. Like upstream, it tries again after any failure, or they would be lost.
     *
     * @throws IOException in the words of Go's client
     */
    public void deliver(JsonNode events) throws IOException {
        post(events, _ -> true, ChronoUnit.YEARS.getDuration());
    }

    /** Returns the body of the first response with a status of 2xx. */
    private JsonNode post(JsonNode object, Predicate<IOException> repeats, Duration limit)
            throws IOException {
        byte[] body = object.toString().getBytes(StandardCharsets.UTF_8);
        long endNanos = System.nanoTime() + limit.toNanos();
        long pauseNanos = backoff.toNanos();
        for (int i = 1; ; i++) {
            try {
                long leftNanos = endNanos - System.nanoTime();
                return once(body, Duration.ofNanos(Math.min(timeout.toNanos(), leftNanos)));
            } catch (IOException e) {
                if (i == ATTEMPTS
                        || !repeats.test(e)
                        || endNanos - System.nanoTime() < pauseNanos) {
                    throw e;
                }
            }
            try {
                Thread.sleep(Duration.ofNanos(pauseNanos));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("context canceled", e);
            }
            pauseNanos += pauseNanos / 2;
        }
    }

    private JsonNode once(byte[] body, Duration time) throws IOException {
        try (AnswerLimits limits = new AnswerLimits(largeAnswers, body, time)) {
            WholeResponse answer = server.post(url, Map.of(), body, limits.bytes(MAX_BYTES), time);
            limits.checkAnswer(answer.body());
            return read(answer);
        }
    }

    private static JsonNode read(WholeResponse answer) throws RefusedException {
        int status = answer.status();
        JsonNode tree = tree(answer.text(StandardCharsets.UTF_8));
        if (status / 100 != 2) {
            String why = Trees.text(tree, "message");
            throw new RefusedException(
                    why.isEmpty() ? ServerErrors.text(status, answer.body()) : why,
                    TEMPORARY.contains(ServerErrors.reason(status))
                            || TEMPORARY.contains(Trees.text(tree, "reason"))
                            || RetryAfter.seconds(answer.header("Retry-After")) > 0
                            || Trees.number(tree, 0, "details", "retryAfterSeconds") > 0);
        }
        return tree;
    }

    private static JsonNode tree(String text) {
        try {
            return text.isBlank() ? Trees.object() : MAPPER.readTree(text);
        } catch (JacksonException e) {
            return Trees.array();
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
