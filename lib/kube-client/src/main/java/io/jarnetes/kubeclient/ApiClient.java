package io.jarnetes.kubeclient;

import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.metrics.RestClientMetrics;
import io.jarnetes.kubeclient.http.Body;
import io.jarnetes.kubeclient.http.ClientLoop;
import io.jarnetes.kubeclient.http.ClientRequest;
import io.jarnetes.kubeclient.http.ClientResponse;
import io.jarnetes.kubeclient.http.HttpStream;
import io.jarnetes.kubeclient.http.Transport;
import io.jarnetes.kubeclient.http.WriteLoad;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.access.SubjectAccessReview;
import io.jarnetes.net.client.RetryAfter;
import io.jarnetes.net.kubeconfig.Credentials;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.net.kubeconfig.Login;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Requests to one apiserver over HTTP/2 and TLS (HTTP/1.1 where the server has no HTTP/2), as one
 * user. All requests and watches share a connection. Calls block; an interrupt ends them with
 * {@link StoppedException}.
 *
 * <p>At most {@value #MAX_IN_FLIGHT} requests run at a time, and further ones wait for their turn.
 * Watches don't count, and each client that is derived from this one has its own limit.
 */
public final class ApiClient implements AutoCloseable {

    /** How a patch is written (RFC 6902, RFC 7386, Kubernetes' own two). */
    public enum Patch {
        JSON("application/json-patch+json"),
        MERGE("application/merge-patch+json"),
        STRATEGIC("application/strategic-merge-patch+json"),
        APPLY("application/apply-patch+yaml");

        private final String mediaType;

        Patch(String mediaType) {
            this.mediaType = mediaType;
        }
    }

    /** Reads the body of a successful response. */
    @FunctionalInterface
    public interface BodyReader<T> {
        T read(InputStream body) throws IOException;
    }

    /**
     * A controller may have a thousand pods to create or bind. More requests at once wouldn't get
     * that done sooner, but would delay everybody else's by seconds, including the renewals of
     * leases. Unlike a limit on requests per second, this one fits machines of any speed.
     */
    static final int MAX_IN_FLIGHT = 16;

    /** The Accept header for a watch whose objects need only their metadata. */
    public static final String METADATA = accept("PartialObjectMetadata");

    /** The Accept header for a list whose objects need only their metadata. */
    public static final String METADATA_LIST = accept("PartialObjectMetadataList");

    private static final String JSON_TYPE = "application/json";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private enum Use {
        /** Closes the connection. */
        OWNER,
        DERIVED,
        /** Shares its limit with other clients. */
        POOLED,
        /** Its writes don't count in the {@link WriteLoad}, or Events would wait for each other. */
        EVENTS
    }

    private final Transport http;
    private final Login login;
    private final String userAgent;
    private final Duration timeout;
    private final RestClientMetrics metrics;
    private final int repeats;
    private final Use use;
    private final Semaphore turns;

    private ApiClient(
            Transport http,
            Login login,
            String userAgent,
            Duration timeout,
            RestClientMetrics metrics,
            int repeats,
            Use use) {
        this(
                http,
                login,
                userAgent,
                timeout,
                metrics,
                repeats,
                use,
                new Semaphore(MAX_IN_FLIGHT, true));
    }

    private ApiClient(
            Transport http,
            Login login,
            String userAgent,
            Duration timeout,
            RestClientMetrics metrics,
            int repeats,
            Use use,
            Semaphore turns) {
        this.turns = turns;
        this.http = http;
        this.login = login;
        this.userAgent = userAgent;
        this.timeout = timeout;
        this.metrics = metrics;
        this.repeats = repeats;
        this.use = use;
    }

    /**
     * Makes a client for a tool, which repeats no request.
     *
     * @param userAgent its part before the slash names the manager of the fields that are written
     * @throws IOException if a certificate or key can't be used
     */
    public static ApiClient connect(KubeConfig config, String userAgent) throws IOException {
        return connect(config, userAgent, new ClientLoop(), new Metrics(), 0);
    }

    /**
     * Makes a client for a component, which {@linkplain Repeats repeats} requests. They are
     * counted, as are those of the clients derived from it.
     */
    public static ApiClient connect(KubeConfig config, String userAgent, Metrics metrics)
            throws IOException {
        return connect(config, userAgent, new ClientLoop(), metrics, RetryAfter.MAX_REPEATS);
    }

    /** Makes a client for a component that shares its network thread with others. */
    public static ApiClient connect(KubeConfig config, String userAgent, ClientLoop loop)
            throws IOException {
        return connect(config, userAgent, loop, new Metrics(), RetryAfter.MAX_REPEATS);
    }

    private static ApiClient connect(
            KubeConfig config, String userAgent, ClientLoop loop, Metrics metrics, int repeats)
            throws IOException {
        Credentials credentials = config.credentials();
        Transport http =
                new Transport(config, CONNECT_TIMEOUT, ClientTls.of(config, credentials), loop);
        RestClientMetrics requests = new RestClientMetrics(metrics, http.authority());
        return new ApiClient(
                http, credentials, userAgent, REQUEST_TIMEOUT, requests, repeats, Use.OWNER);
    }

    /**
     * A client that uses the same connection as another user. This works only if this client has no
     * client certificate, because the server looks at the certificate first. Closing the result
     * does nothing.
     */
    public ApiClient withLogin(Login other, String agent) {
        return new ApiClient(http, other, agent, timeout, metrics, repeats, Use.DERIVED);
    }

    /** The same client with another time limit for requests other than watches. */
    public ApiClient withTimeout(Duration limit) {
        return new ApiClient(http, login, userAgent, limit, metrics, repeats, Use.DERIVED);
    }

    /** The same client, whose requests don't wait behind this one's. */
    public ApiClient withOwnLimit() {
        return new ApiClient(http, login, userAgent, timeout, metrics, repeats, Use.DERIVED);
    }

    /** The same client, whose requests and Events each take one of these permits while they run. */
    public ApiClient withSharedLimit(Semaphore shared) {
        return new ApiClient(http, login, userAgent, timeout, metrics, repeats, Use.POOLED, shared);
    }

    ApiClient forEvents() {
        return use == Use.POOLED
                ? new ApiClient(
                        http, login, userAgent, timeout, metrics, repeats, Use.EVENTS, turns)
                : new ApiClient(http, login, userAgent, timeout, metrics, repeats, Use.EVENTS);
    }

    /** The same client, which adds these headers to its requests, as for impersonation. */
    public ApiClient withHeaders(List<Map.Entry<String, String>> more) {
        Login extended =
                () -> {
                    List<Map.Entry<String, String>> headers = login.headers();
                    headers.addAll(more);
                    return headers;
                };
        return new ApiClient(http, extended, userAgent, timeout, metrics, repeats, Use.DERIVED);
    }

    /** The same user with another name in managed fields. */
    public ApiClient withUserAgent(String agent) {
        return new ApiClient(http, login, agent, timeout, metrics, repeats, Use.DERIVED);
    }

    /**
     * @throws ApiException if the server refuses, has no such object or can't be reached
     */
    public ObjectNode get(String path) {
        return send("GET", path, JSON_TYPE, JSON_TYPE, null);
    }

    /** As {@link #get} with another Accept header. */
    public ObjectNode get(String path, String accept) {
        return send("GET", path, accept, JSON_TYPE, null);
    }

    /**
     * @return empty where there is no such object
     */
    public Optional<KubeObject> find(Resource resource, String namespace, String name) {
        try {
            return Optional.of(KubeObject.of(get(resource.path(namespace, name))));
        } catch (ApiException e) {
            if (e.notFound()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    public KubeObject create(String path, JsonNode object) {
        return KubeObject.of(send("POST", path, JSON_TYPE, JSON_TYPE, Json.bytes(object)));
    }

    public KubeObject create(Resource resource, String namespace, ObjectNode object) {
        return create(resource.path(namespace), typed(resource, object));
    }

    /** Creates an object without parsing the answer. */
    void submit(Resource resource, String namespace, ObjectNode object) {
        exchange(
                "POST",
                resource.path(namespace),
                JSON_TYPE,
                JSON_TYPE,
                Json.bytes(typed(resource, object)));
    }

    private static ObjectNode typed(Resource resource, ObjectNode object) {
        return object.put("apiVersion", resource.apiVersion()).put("kind", resource.kind());
    }

    /** Replaces an object; the tree's resourceVersion must be the current one. */
    public KubeObject update(String path, ObjectNode object) {
        return KubeObject.of(send("PUT", path, JSON_TYPE, JSON_TYPE, Json.bytes(object)));
    }

    /**
     * Asks whether a user may do something.
     *
     * @param spec of a SubjectAccessReview
     */
    public boolean isAllowed(ObjectNode spec) {
        return new SubjectAccessReview(
                        create(
                                "/apis/authorization.k8s.io/v1/subjectaccessreviews",
                                Json.of(
                                        "apiVersion",
                                        "authorization.k8s.io/v1",
                                        "kind",
                                        "SubjectAccessReview",
                                        "spec",
                                        spec)))
                .allowed();
    }

    /** Replaces an object that was read and edited. */
    public KubeObject update(Resource resource, ObjectNode object) {
        return update(resource, object, "");
    }

    /** Replaces the part of an object that a subresource such as {@code status} covers. */
    public KubeObject update(Resource resource, ObjectNode object, String subresource) {
        String path = resource.path(Trees.namespace(object), Trees.name(object));
        return update(
                subresource.isEmpty() ? path : path + "/" + subresource, typed(resource, object));
    }

    /** Replaces the status of an object that was read, unless it has this status already. */
    public void updateStatus(Resource resource, KubeObject object, ObjectNode status) {
        if (Trees.same(status, object.status())) {
            return;
        }
        ObjectNode tree = object.copy();
        tree.set("status", status);
        update(resource, tree, "status");
    }

    public KubeObject patch(String path, Patch type, JsonNode patch) {
        return KubeObject.of(send("PATCH", path, JSON_TYPE, type.mediaType, Json.bytes(patch)));
    }

    /** Patches an object without parsing the answer. */
    public void submit(String path, Patch type, JsonNode patch) {
        exchange("PATCH", path, JSON_TYPE, type.mediaType, Json.bytes(patch));
    }

    /**
     * @param options a DeleteOptions tree; null for none
     * @return the object, either marked as being deleted or in its last state; or a Status
     */
    public KubeObject delete(String path, @Nullable ObjectNode options) {
        byte[] body = options == null ? null : Json.bytes(options);
        return KubeObject.of(send("DELETE", path, JSON_TYPE, JSON_TYPE, body));
    }

    /** Deletes a collection. The answer lists its objects, so only their metadata is requested. */
    public void deleteCollection(String path, ObjectNode options) {
        exchange("DELETE", path, METADATA_LIST, JSON_TYPE, Json.bytes(options));
    }

    /** Deletes an object that may be gone already. */
    public void deleteIfThere(String path, @Nullable ObjectNode options) {
        try {
            delete(path, options);
        } catch (ApiException e) {
            if (!e.notFound()) {
                throw e;
            }
        }
    }

    /** Options with which a delete only succeeds for the object with this UID. */
    public static ObjectNode onlyUid(String uid) {
        return Json.of(
                "apiVersion", "v1", "kind", "DeleteOptions", "preconditions", Json.of("uid", uid));
    }

    /** The body of a response as text, for {@code /healthz} and the like. */
    public String text(String path) {
        return new String(exchange("GET", path, "*/*", JSON_TYPE, null), StandardCharsets.UTF_8);
    }

    /** Sends JSON, and returns the response without parsing it. */
    public String text(String method, String path, byte[] json) {
        return new String(
                exchange(method, path, JSON_TYPE, JSON_TYPE, json), StandardCharsets.UTF_8);
    }

    /**
     * Opens a stream that the server doesn't end by itself, such as a watch. Closing the stream
     * ends it.
     *
     * @param limit how long to wait for the headers of the response
     */
    public Body stream(String path, String accept, Duration limit) {
        return open(path, accept, limit, code -> metrics.count("GET", code));
    }

    /**
     * Reads a response of any size while it arrives. The time limit applies to each wait for more
     * of it, not to the whole.
     */
    public <T> T list(String path, String accept, BodyReader<T> reader) {
        long start = System.nanoTime();
        awaitTurn(http.listTurns());
        try (Body body = open(path, accept, timeout, code -> metrics.ended("GET", code, start))) {
            body.limitSilence(timeout);
            return reader.read(body);
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw new StoppedException();
            }
            throw ApiException.unreachable("GET " + path, e);
        } finally {
            http.listTurns().release();
        }
    }

    private Body open(String path, String accept, Duration limit, IntConsumer onCode) {
        ClientRequest request = request("GET", path, accept, JSON_TYPE, null);
        HttpStream response;
        int code = RestClientMetrics.NO_RESPONSE;
        try {
            response = ApiResponses.await(http.stream(request), "GET " + path, limit);
            code = response.code();
        } finally {
            onCode.accept(code);
        }
        login.answered(response.code());
        if (response.successful()) {
            return response.body();
        }
        try (Body body = response.body()) {
            body.limitSilence(limit);
            throw ApiResponses.failure(
                    response.code(),
                    response.retryAfterSeconds(),
                    body.readNBytes(ApiResponses.MAX_FAILURE_BYTES));
        } catch (IOException e) {
            throw ApiException.unreachable("GET " + path, e);
        }
    }

    private static String accept(String kind) {
        // An aggregated server may support only whole objects, so plain JSON is the fallback.
        return "application/json;as=" + kind + ";g=meta.k8s.io;v=v1,application/json";
    }

    private ObjectNode send(
            String method, String path, String accept, String contentType, byte @Nullable [] body) {
        return ApiResponses.parse(
                method + " " + path, exchange(method, path, accept, contentType, body));
    }

    /**
     * Sends a small request without waiting for a turn; only renewing credentials blocks. The
     * future completes on the network thread, so what depends on it must not block. It fails with
     * {@link ApiException}.
     */
    public CompletableFuture<KubeObject> sendAsync(
            String method, String path, @Nullable JsonNode object) {
        String what = method + " " + path;
        byte[] body = object == null ? null : Json.bytes(object);
        long start = System.nanoTime();
        CompletableFuture<ClientResponse> sent;
        try {
            sent = http.send(request(method, path, JSON_TYPE, JSON_TYPE, body));
        } catch (ApiException noCredentials) {
            return CompletableFuture.failedFuture(noCredentials);
        }
        return sent.copy()
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .handle((response, failure) -> {
                    if (failure != null) {
                        sent.cancel(true);
                        metrics.ended(method, RestClientMetrics.NO_RESPONSE, start);
                        Throwable cause = failure.getCause();
                        throw ApiException.unreachable(
                                what, cause == null ? ApiResponses.timedOut(timeout) : cause);
                    }
                    metrics.ended(method, response.code(), start);
                    login.answered(response.code());
                    return KubeObject.of(ApiResponses.parse(what, ApiResponses.body(response)));
                });
    }

    private byte[] exchange(
            String method, String path, String accept, String contentType, byte @Nullable [] body) {
        ClientRequest request = request(method, path, accept, contentType, body);
        ClientResponse response;
        int code = RestClientMetrics.NO_RESPONSE;
        // The wait for a turn counts, as the wait for client-go's rate limiter does.
        long start = System.nanoTime();
        awaitTurn(turns);
        boolean counts = !method.equals("GET") && use != Use.EVENTS;
        if (counts) {
            writes().begin();
        }
        try {
            response =
                    new Repeats(repeats, timeout)
                            .send(http, request, old -> metrics.count(method, old));
            code = response.code();
        } finally {
            turns.release();
            if (counts) {
                writes().end(code != RestClientMetrics.NO_RESPONSE);
            }
            metrics.ended(method, code, start);
        }
        login.answered(response.code());
        return ApiResponses.body(response);
    }

    private ClientRequest request(
            String method, String path, String accept, String contentType, byte @Nullable [] body) {
        List<Map.Entry<String, String>> headers;
        try {
            headers = login.headers();
        } catch (IOException e) {
            throw ApiException.unreachable(method + " " + path, e);
        }
        headers.add(Map.entry("accept", accept));
        headers.add(Map.entry("user-agent", userAgent));
        if (body != null) {
            headers.add(Map.entry("content-type", contentType));
        }
        return new ClientRequest(method, path, List.copyOf(headers), body);
    }

    WriteLoad writes() {
        return http.writes();
    }

    private static void awaitTurn(Semaphore turns) {
        try {
            turns.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoppedException();
        }
    }

    /** Closes the connection, which also ends all watches. */
    @Override
    public void close() {
        if (use == Use.OWNER) {
            http.close();
        }
    }
}
