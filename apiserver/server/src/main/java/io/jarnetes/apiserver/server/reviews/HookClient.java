package io.jarnetes.apiserver.server.reviews;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.RawTree;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.reviews.Redirects.Redirect;
import io.jarnetes.apiserver.server.trace.RequestListener;
import io.jarnetes.apiserver.server.webhook.AnswerLimits;
import io.jarnetes.apiserver.server.webhook.LargeAnswers;
import io.jarnetes.apiserver.server.webhook.ServerErrors;
import io.jarnetes.base.metrics.RestClientMetrics;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.Urls;
import io.jarnetes.net.client.BodyLimit;
import io.jarnetes.net.client.WebhookClient;
import io.jarnetes.net.client.WholeResponse;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.JsonScanner;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Calls one webhook. */
public final class HookClient {

    private static final long MAX_ANSWER_BYTES =
            Math.clamp(Runtime.getRuntime().maxMemory() / 16, 16 << 20, 256 << 20);

    /** A response may have this much, and four times the size of the request. */
    private static final int BASE_ANSWER_BYTES = 16 << 20;

    private static final String NO_KIND =
            "no kind %s is registered for version %s in scheme \"pkg/util/webhook/client.go:71\"";

    private static final Map<String, String> HEADERS =
            Map.of("User-Agent", "kube-apiserver-admission");

    private final WebhookClient server;
    private final LargeAnswers largeAnswers;
    private final URI url;
    private final TreeCodec codec;
    private final RestClientMetrics metrics;
    private final @Nullable Redirect redirect;

    HookClient(
            WebhookClient server,
            LargeAnswers largeAnswers,
            URI url,
            TreeCodec codec,
            RestClientMetrics metrics,
            @Nullable Redirect redirect) {
        this.server = server;
        this.largeAnswers = largeAnswers;
        this.url = url;
        this.codec = codec;
        this.metrics = metrics;
        this.redirect = redirect;
    }

    /**
     * Sends a review and reads the response.
     *
     * @param kind of the review, in the version that was sent
     * @param time in whole seconds
     * @return the review in the response, whose fields have the right types
     * @throws HookException when the response has no valid review
     */
    public ObjectNode ask(GroupVersionKind kind, byte[] review, Duration time)
            throws HookException {
        URI target = URI.create(url + "?timeout=" + time.toSeconds() + "s");
        int maxBytes = (int) Math.min(MAX_ANSWER_BYTES, BASE_ANSWER_BYTES + 4L * review.length);
        try (AnswerLimits limits = new AnswerLimits(largeAnswers, review, time)) {
            WholeResponse answer = post(target, review, limits.bytes(maxBytes), time);
            limits.checkAnswer(answer.body());
            ObjectNode result = read(answer, kind);
            limits.checkPatch(Base64.getDecoder().decode(Trees.text(result, "response", "patch")));
            return result;
        } catch (IOException e) {
            throw new HookException(String.valueOf(e.getMessage()), e);
        }
    }

    private WholeResponse post(URI target, byte[] review, BodyLimit size, Duration time)
            throws HookException {
        try {
            return server.post(target, HEADERS, review, size, time);
        } catch (IOException e) {
            throw new HookException(failure(e), e);
        }
    }

    private String failure(IOException e) {
        String text = String.valueOf(e.getMessage());
        if (redirect != null) {
            String advice =
                    "it is redirected to 127.0.0.1:%s, which must serve HTTPS with the redirect's sslContext() or certificate()"
                            .formatted(redirect.port());
            // The test's client retries for a long time before it shows the error.
            RequestListener.current().missing("the webhook " + url + " has failed: " + advice);
            text += "; " + advice;
        }
        return text;
    }

    private ObjectNode read(WholeResponse answer, GroupVersionKind kind) throws HookException {
        byte[] body = answer.body();
        int code = answer.status();
        if (code < 200 || code > 206) {
            throw new HookException(refusal(code, body));
        }
        if (body.length == 0) {
            String type = answer.header("Content-Type");
            throw new HookException(
                    "0-length response with status code: "
                            + code
                            + " and content type: "
                            + (type.isEmpty() ? "application/json" : type));
        }
        ObjectNode review;
        JsonNode sent;
        try {
            // Like upstream, read everything that doesn't begin like JSON as YAML.
            MediaType type = beginsLikeJson(body) ? MediaType.JSON : MediaType.YAML;
            review = codec.decode(body, type, kind).object();
            sent = RawTree.read(body, type).tree();
        } catch (DecodeException e) {
            throw new HookException(String.valueOf(e.getMessage()), e);
        }
        GroupVersionKind found = GroupVersionKind.of(review);
        if (found.equals(kind)) {
            // The codec fills in a missing apiVersion and kind.
            return review.put("apiVersion", Trees.text(sent, "apiVersion"))
                    .put("kind", Trees.text(sent, "kind"));
        }
        if (found.kind().equals(kind.kind()) && found.group().equals(kind.group())) {
            throw new HookException(
                    "converting (%s.%s) to (%s.%s): unknown conversion"
                            .formatted(found.version(), found.kind(), kind.version(), kind.kind()));
        }
        throw new HookException(
                NO_KIND.formatted(GoQuote.of(found.kind()), GoQuote.of(found.apiVersion())));
    }

    private static boolean beginsLikeJson(byte[] body) {
        int first = JsonScanner.skipSpace(body, 0);
        return first < body.length && body[first] == '{';
    }

    /** Checks that an answer says what it is, as those of version v1 must. */
    public static void requireKind(ObjectNode answer, GroupVersionKind kind) throws HookException {
        GroupVersionKind found = GroupVersionKind.of(answer);
        if (!found.equals(kind)) {
            throw new HookException("expected webhook response of " + kind + ", got " + found);
        }
    }

    private String refusal(int code, byte[] body) {
        if (beginsLikeJson(body)) {
            try {
                GroupVersionKind kind = new GroupVersionKind("", "v1", "Status");
                ObjectNode status = codec.decode(body, MediaType.JSON, kind).object();
                if (GroupVersionKind.of(status).equals(kind)
                        && !Trees.text(status, "message").isEmpty()) {
                    return Trees.text(status, "message");
                }
            } catch (DecodeException e) {
                // It isn't a Status, so treat it as any other text.
                return ServerErrors.text(code, body);
            }
        }
        return ServerErrors.text(code, body);
    }

    /** Removes the metrics of its server, unless one of the other clients calls that too. */
    void forget(Collection<HookClient> others) {
        String host = Urls.authority(url);
        if (others.stream().noneMatch(other -> Urls.authority(other.url).equals(host))) {
            metrics.forget();
        }
    }

    void close() {
        server.close();
    }
}
