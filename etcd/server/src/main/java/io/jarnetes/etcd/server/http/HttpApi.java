package io.jarnetes.etcd.server.http;

import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.etcd.server.exchange.Exchange;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.gateway.Gateway;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.text.GoPath;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Routes requests by their paths. */
public final class HttpApi implements HttpSite {
    private static final String GATEWAY = "/v3/";

    private final EtcdMember member;
    private final HealthChecks health;
    private final @Nullable AccessControl access;
    private final @Nullable V2Routes v2;
    private volatile @Nullable Gateway gateway;
    private volatile Function<SSLSession, String> commonName = session -> "";

    /**
     * @param v2 serves API version 2; null if it isn't enabled
     */
    public HttpApi(EtcdMember member, @Nullable V2Routes v2) {
        this(
                member,
                new HealthChecks(member),
                new AccessControl(member.config().options().http(), member.log()),
                v2);
    }

    private HttpApi(
            EtcdMember member,
            HealthChecks health,
            @Nullable AccessControl access,
            @Nullable V2Routes v2) {
        this.member = member;
        this.v2 = v2;
        this.health = health;
        this.access = access;
    }

    /**
     * Metrics and health checks, for {@code --listen-metrics-urls}, which is often open to more
     * networks.
     */
    public HttpApi metricsOnly() {
        return new HttpApi(member, health, null, null);
    }

    /**
     * Also serves etcd's API as JSON.
     *
     * @param commonName returns the common name of the client's certificate; empty for none
     */
    public void serve(Gateway api, Function<SSLSession, String> commonName) {
        this.commonName = commonName;
        gateway = api;
    }

    private boolean at36() {
        return member.config().compatibility() != Compatibility.V3_5;
    }

    @Override
    public Map<String, String> headers(HttpRequestHead request) {
        return access == null ? Map.of() : access.headers(request);
    }

    @Override
    public @Nullable HttpAnswer refusal(HttpRequestHead request) {
        HttpAnswer refusal = access == null ? null : access.refusal(request);
        if (refusal != null) {
            return refusal;
        }
        if (access != null && request.method().equals("OPTIONS")) {
            // This is a browser's preflight request; the answer is in the headers for --cors.
            return HttpAnswer.empty();
        }
        boolean named =
                isCall(request)
                        && request.session() != null
                        && member.config().clientTls().clientCertAuth()
                        && member.stores().auth().isAuthEnabled()
                        && !commonName.apply(request.session()).isEmpty();
        return named
                ? HttpAnswer.text(
                        400,
                        "CommonName of client sending a request against gateway will be ignored and"
                                + " not used as expected\n")
                : null;
    }

    private boolean isCall(HttpRequestHead request) {
        String path = request.path();
        return gateway != null
                && (path.startsWith(GATEWAY) || path.startsWith("/v3beta/"))
                && GoPath.cleanKeepingSlash(path).equals(path);
    }

    @Override
    public @Nullable Gateway socket(HttpRequestHead request) {
        return isCall(request) && SocketChannel.isWanted(request) ? gateway : null;
    }

    @Override
    public @Nullable Exchange open(HttpRequestHead request) {
        Gateway api = gateway;
        if (api != null && isCall(request)) {
            return api.open(request);
        }
        return v2 != null && GoPath.cleanKeepingSlash(request.path()).equals(request.path())
                ? v2.open(request)
                : null;
    }

    @Override
    public CompletableFuture<HttpAnswer> handle(HttpRequestHead request) {
        String path = request.path();
        String clean = GoPath.cleanKeepingSlash(path);
        if (gateway != null && (clean + "/").equals(GATEWAY)) {
            clean = GATEWAY;
        }
        if (!clean.equals(path)) {
            return done(CleanPath.redirect(request, clean, at36()));
        }
        if (access == null && !path.matches("/metrics|/health|/(livez|readyz)(/.*)?")) {
            return done(notFound());
        }
        return switch (path) {
            case "/health" -> health.health(request);
            case "/version" -> getOnly(request, HttpAnswer.json(200, version()));
            case "/metrics" ->
                    done(HttpAnswer.of(200, Metrics.CONTENT_TYPE, member.metrics().text()));
            case "/debug/vars" -> getOnly(request, DebugVars.answer(member));
            default -> {
                boolean check =
                        path.equals("/livez")
                                || path.equals("/readyz")
                                || path.startsWith("/livez/")
                                || path.startsWith("/readyz/");
                if (at36() && check) {
                    yield health.check(request);
                }
                yield done(notFound());
            }
        };
    }

    private static CompletableFuture<HttpAnswer> done(HttpAnswer answer) {
        return CompletableFuture.completedFuture(answer);
    }

    private static CompletableFuture<HttpAnswer> getOnly(
            HttpRequestHead request, HttpAnswer answer) {
        return done(
                request.method().equals("GET")
                        ? answer
                        : new HttpAnswer(
                                405,
                                HttpAnswer.TEXT,
                                "Method Not Allowed\n"
                                        .getBytes(java.nio.charset.StandardCharsets.UTF_8),
                                java.util.Map.of("Allow", "GET")));
    }

    static HttpAnswer notFound() {
        return HttpAnswer.text(404, "404 page not found\n");
    }

    /** The versions of server and cluster, which peers also request. */
    private String version() {
        return versionJson(member);
    }

    public static String versionJson(EtcdMember member) {
        String cluster = member.stores().cluster().version();
        String json =
                "{\"etcdserver\":\""
                        + member.config().compatibility().version()
                        + "\",\"etcdcluster\":\""
                        + (cluster == null ? "not_decided" : cluster)
                        + "\"";
        if (member.config().compatibility() == Compatibility.V3_5) {
            return json + "}";
        }
        String storage = member.stores().storageVersion();
        return json + ",\"storage\":\"" + storage + "\"}";
    }
}
