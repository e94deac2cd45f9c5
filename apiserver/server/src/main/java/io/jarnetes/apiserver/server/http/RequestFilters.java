package io.jarnetes.apiserver.server.http;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.regexp.GoRegexp;
import io.jarnetes.apiserver.server.authentication.Authenticator;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.Decision;
import io.jarnetes.apiserver.server.authorization.Forbidden;
import io.jarnetes.apiserver.server.endpoints.request.ApiHandler;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfoResolver;
import io.jarnetes.apiserver.server.flowcontrol.FlowControl;
import io.jarnetes.apiserver.server.http.answers.Answers;
import io.jarnetes.apiserver.server.http.answers.PathMux;
import io.jarnetes.apiserver.server.http.answers.StatusEncoder;
import io.jarnetes.apiserver.server.trace.RequestListener;
import io.jarnetes.apiserver.server.trace.WaitTime;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.net.server.ResponseClosedException;
import io.jarnetes.text.GoDuration;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The steps that every request goes through, in upstream's order: recovery, audit ID, deadline,
 * authentication, impersonation, limits, authorization; then the handler of its resource or path.
 * Each {@code with...} method is one step, which calls the next.
 */
public final class RequestFilters implements Application {

    private final RequestAuthentication authentication;
    private final Authorizer authorizer;
    private final Impersonation impersonation;
    private final ApiHandler resources;
    private final PathMux paths;
    private final RequestLimits limits;
    private final AccessMetrics access;
    private final RequestMetrics requests;
    private final FailedRequests failures;
    private final Settings settings;
    private final Deadlines deadlines;
    private final @Nullable Auditor auditor;
    private final Cors cors;
    private final Clock clock;
    private final Function<RequestInfo, RequestListener> listeners;

    /**
     * The settings for all requests, from {@code kube-apiserver}'s flags.
     *
     * @param maxInFlight of reading requests, 0 for no limit
     * @param maxMutatingInFlight of writing requests, 0 for no limit
     * @param requestTimeout for all requests but watches; clients may ask for less
     * @param goawayChance the part of HTTP/2 requests, from 0 to 1, after which the client is asked
     *     to reconnect
     * @param strictTransport the value of the header Strict-Transport-Security, empty for none
     * @param corsOrigins the origins whose scripts may call this server, as regular expressions
     */
    public record Settings(
            int maxInFlight,
            int maxMutatingInFlight,
            Duration requestTimeout,
            double goawayChance,
            String strictTransport,
            List<GoRegexp> corsOrigins) {}

    /**
     * @param flows decides which requests wait; null to use only {@code maxInFlight} and {@code
     *     maxMutatingInFlight}
     * @param objects the number of objects of the resource that a request is about
     * @param auditor null to record nothing
     */
    @Inject
    public RequestFilters(
            Authenticator authenticator,
            Authorizer authorizer,
            ApiHandler resources,
            PathMux paths,
            @Nullable FlowControl flows,
            ToIntFunction<Attributes> objects,
            StatusEncoder statuses,
            Settings settings,
            Deadlines deadlines,
            @Nullable Auditor auditor,
            Metrics metrics,
            RequestMetrics requests,
            Clock clock,
            Function<RequestInfo, RequestListener> listeners,
            Log log) {
        this.authorizer = authorizer;
        this.impersonation = new Impersonation(authorizer);
        this.resources = resources;
        this.paths = paths;
        this.failures = new FailedRequests(statuses, log);
        InflightLimiter limiter =
                flows == null
                        ? new InflightLimiter(
                                settings.maxInFlight(), settings.maxMutatingInFlight())
                        : new InflightLimiter(0, 0);
        this.access = new AccessMetrics(metrics, limiter);
        this.authentication = new RequestAuthentication(authenticator, access, log);
        this.limits =
                new RequestLimits(
                        flows, objects, limiter, access, requests, this::withAuthorization);
        this.requests = requests;
        this.settings = settings;
        this.deadlines = deadlines;
        this.auditor = auditor;
        this.cors = new Cors(settings.corsOrigins());
        this.clock = clock;
        this.listeners = listeners;
    }

    @Override
    public void serve(ServerExchange exchange) {
        long start = System.nanoTime();
        exchange.preset("Audit-Id", AuditIds.of(exchange.headers()));
        exchange.preset("Cache-Control", "no-cache, private");
        if (!settings.strictTransport().isEmpty()) {
            exchange.preset("Strict-Transport-Security", settings.strictTransport());
        }
        RequestTarget target = RequestTarget.parse(exchange.uri());
        Map<String, List<String>> query = target.query();
        RequestInfo info;
        try {
            info = RequestInfoResolver.resolve(exchange.method(), target.path(), query);
        } catch (IllegalArgumentException e) {
            Answers.internalError(
                    exchange,
                    exchange.uri(),
                    "failed to create RequestInfo: "
                            + e.getMessage()
                            + " from url, "
                            + exchange.uri());
            return;
        }
        WaitTime waited = new WaitTime();
        try {
            waited.run(observed(info, () -> withDeadline(exchange, info, query, start)));
        } catch (ApiException refused) {
            exchange.refusal(refused.status());
            if (auditor != null && exchange.trail() == null) {
                auditor.refused(exchange, info.attributes(UserInfo.anonymous()), refused.status());
            }
            failures.answer(exchange, refused, query);
        } catch (ResponseClosedException gone) {
            exchange.abort();
        } catch (Throwable broken) {
            failures.recover(exchange, broken, query);
        }
        if (!exchange.ended()) {
            exchange.abort();
        }
        AuditTrail trail = exchange.trail();
        if (trail != null) {
            trail.complete();
        }
        if (exchange.timedOut()) {
            requests.timedOut(exchange, info);
        }
        if (exchange.routed()) {
            long nanos = System.nanoTime() - start;
            requests.served(exchange, info, query.containsKey("dryRun"), nanos, waited.nanos());
        }
    }

    private RequestListener.Work observed(RequestInfo info, RequestListener.Work work) {
        RequestListener listener = listeners.apply(info);
        return listener == RequestListener.NONE ? work : () -> listener.run(work);
    }

    private void withDeadline(
            ServerExchange exchange, RequestInfo info, Map<String, List<String>> query, long start)
            throws Exception {
        if (settings.goawayChance() > 0
                && ThreadLocalRandom.current().nextDouble() < settings.goawayChance()) {
            exchange.askToReconnect();
        }
        if (info.longRunning()) {
            exchange.markLongRunning();
            withIdentity(exchange, info, query);
            return;
        }
        Deadlines.Entry watched = deadlines.add(exchange, start + timeout(query).toNanos());
        try {
            withIdentity(exchange, info, query);
        } finally {
            deadlines.remove(watched);
        }
    }

    /**
     * Clients may shorten their time-out but not extend it; 0 means that the client asks for none.
     */
    private Duration timeout(Map<String, List<String>> query) {
        String asked = query.getOrDefault("timeout", List.of("")).getFirst();
        if (asked.isEmpty()) {
            return settings.requestTimeout();
        }
        Duration requested;
        try {
            requested = GoDuration.parse(asked);
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest(
                    "invalid timeout specified in the request URL - " + e.getMessage());
        }
        boolean shorter =
                requested.isPositive() && requested.compareTo(settings.requestTimeout()) < 0;
        return shorter ? requested : settings.requestTimeout();
    }

    /** Authenticates, begins the audit trail, and impersonates. A CORS preflight needs no user. */
    private void withIdentity(
            ServerExchange exchange, RequestInfo info, Map<String, List<String>> query)
            throws Exception {
        if (cors.answers(exchange)) {
            return;
        }
        UserInfo user = authentication.identify(exchange, info.path());
        Attributes asked = info.attributes(user);
        AuditTrail trail = auditor == null ? null : auditor.begin(exchange, asked, user);
        exchange.trail(trail);
        if (trail != null && !trail.received()) {
            Answers.internalError(exchange, exchange.uri(), "failed to store audit event");
            return;
        }
        UserInfo real = user;
        user = impersonation.apply(exchange.headers(), asked);
        if (trail != null && user != real) {
            trail.impersonates(user, impersonation.constraint(real));
        }
        RequestListener listener = RequestListener.current();
        if (listener != RequestListener.NONE) {
            listener.identified(
                    user.name(), name -> exchange.headers().get(name, ""), exchange.arrivedNanos());
        }
        limits.withFlowControl(exchange, info, query, info.attributes(user));
    }

    private void withAuthorization(
            ServerExchange exchange,
            RequestInfo info,
            Map<String, List<String>> query,
            Attributes asked)
            throws Exception {
        Decision decision = authorizer.authorize(asked);
        if (decision.failed()) {
            access.authorized("error");
            exchange.annotate("authorization.k8s.io/reason", "internal error");
            Answers.internalError(exchange, exchange.uri(), decision.error());
            return;
        }
        enforce(decision, asked, exchange.trail());
        dispatch(exchange, info, query, asked.user());
    }

    private void enforce(Decision decision, Attributes asked, @Nullable AuditTrail trail) {
        if (trail != null) {
            trail.decided(decision.allowed(), decision.reason());
        }
        if (decision.allowed()) {
            access.authorized("allowed");
            return;
        }
        access.authorized(decision.verdict() == Decision.Verdict.DENY ? "denied" : "no-opinion");
        throw Forbidden.exception(asked, decision.reason());
    }

    /** Requests that only read have no use for a body, and anonymous clients may send some. */
    private static byte[] body(ServerExchange exchange) {
        boolean reads = exchange.method().equals("GET") || exchange.method().equals("HEAD");
        byte[] body = reads ? new byte[0] : exchange.readBody();
        if (exchange.closed() && !exchange.longRunning()) {
            throw new ResponseClosedException("the client closed the connection");
        }
        AuditTrail trail = exchange.trail();
        if (trail != null) {
            trail.body(body);
        }
        return body;
    }

    private void dispatch(
            ServerExchange exchange,
            RequestInfo info,
            Map<String, List<String>> query,
            UserInfo user)
            throws Exception {

        ApiRequest request =
                new ApiRequest(
                        exchange.method(),
                        info.path(),
                        query,
                        RequestTarget.rawQuery(exchange.uri()),
                        ClientAddresses.withOrigin(exchange),
                        body(exchange),
                        user,
                        info,
                        info.longRunning() ? Instant.MAX : clock.instant().plus(timeout(query)));
        if (info.isResourceRequest()) {
            resources.handle(request, exchange);
            return;
        }
        ApiHandler handler = paths.find(info.path()).orElse(null);
        if (handler == null) {
            Answers.notFound(exchange);
        } else {
            handler.handle(request, exchange);
        }
    }
}
