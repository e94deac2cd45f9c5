package io.jarnetes.apiserver.server.http;

import io.jarnetes.apiserver.server.authentication.Authentication;
import io.jarnetes.apiserver.server.authentication.AuthenticationException;
import io.jarnetes.apiserver.server.authentication.AuthenticationRequest;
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
import io.jarnetes.apiserver.server.errors.ApiException;
import io.jarnetes.apiserver.server.flowcontrol.Flow;
import io.jarnetes.apiserver.server.flowcontrol.FlowControl;
import io.jarnetes.apiserver.server.flowcontrol.Seat;
import io.jarnetes.apiserver.server.flowcontrol.TooManyRequestsException;
import io.jarnetes.apiserver.server.http.answers.Answers;
import io.jarnetes.apiserver.server.http.answers.PathMux;
import io.jarnetes.apiserver.server.http.answers.StatusEncoder;
import io.jarnetes.apiserver.server.regexp.GoRegexp;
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
import java.util.Locale;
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

    private final Authenticator authenticator;
    private final Authorizer authorizer;
    private final Impersonation impersonation;
    private final ApiHandler resources;
    private final PathMux paths;
    private final InflightLimiter limiter;
    private final AccessMetrics access;
    private final RequestMetrics requests;
    private final @Nullable FlowControl flows;
    private final ToIntFunction<Attributes> objects;
    private final FailedRequests failures;
    private final Settings settings;
    private final Deadlines deadlines;
    private final @Nullable Auditor auditor;
    private final Cors cors;
    private final Clock clock;
    private final Function<RequestInfo, RequestListener> listeners;
    private final Log log;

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
        this.authenticator = authenticator;
        this.authorizer = authorizer;
        this.impersonation = new Impersonation(authorizer);
        this.resources = resources;
        this.paths = paths;
        this.flows = flows;
        this.objects = objects;
        this.failures = new FailedRequests(statuses, log);
        this.limiter =
                flows == null
                        ? new InflightLimiter(
                                settings.maxInFlight(), settings.maxMutatingInFlight())
                        : new InflightLimiter(0, 0);
        this.access = new AccessMetrics(metrics, limiter);
        this.requests = requests;
        this.settings = settings;
        this.deadlines = deadlines;
        this.auditor = auditor;
        this.cors = new Cors(settings.corsOrigins());
        this.clock = clock;
        this.listeners = listeners;
        this.log = log;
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
        UserInfo user = identify(exchange, info.path());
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
            String agent = exchange.headers().get("User-Agent", "");
            listener.identified(user.name(), agent, exchange.arrivedNanos());
        }
        withFlowControl(exchange, info, query, info.attributes(user));
    }

    private void withFlowControl(
            ServerExchange exchange,
            RequestInfo info,
            Map<String, List<String>> query,
            Attributes asked)
            throws Exception {
        boolean watching = info.verb().equals("watch");
        try (Seat seat =
                exchange.longRunning() && !watching ? null : seat(exchange, asked, query)) {
            if (seat != null && watching) {
                // Once a watch has begun, it costs little, so its seat is freed.
                exchange.onStart(seat::close);
            }
            withInFlightLimit(exchange, info, query, asked);
        } catch (TooManyRequestsException e) {
            drop(exchange, info, query, asked);
        }
    }

    private void drop(
            ServerExchange exchange,
            RequestInfo info,
            Map<String, List<String>> query,
            Attributes asked) {
        access.rejected(!asked.readOnly());
        requests.dropped(exchange, info, query.containsKey("dryRun"));
        Answers.tooManyRequests(exchange);
    }

    /**
     * The request's seat in flow control; null if flow control is off or has no configuration yet.
     */
    private @Nullable Seat seat(
            ServerExchange exchange, Attributes asked, Map<String, List<String>> query)
            throws TooManyRequestsException {
        Flow flow = flows == null ? null : flows.classify(asked);
        if (flows == null || flow == null) {
            return null;
        }
        exchange.preset("X-Kubernetes-Pf-Flowschema-Uid", flow.schemaUid());
        exchange.preset("X-Kubernetes-Pf-Prioritylevel-Uid", flow.levelUid());
        boolean all = asked.verb().equals("list") || query.containsKey("sendInitialEvents");
        int size = all ? objects.applyAsInt(asked) : 1;
        long start = System.nanoTime();
        Seat seat = flows.enter(flow, asked, size, exchange::closed, exchange::onClose);
        WaitTime.waitedSince(start);
        return seat;
    }

    private void withInFlightLimit(
            ServerExchange exchange,
            RequestInfo info,
            Map<String, List<String>> query,
            Attributes asked)
            throws Exception {
        boolean counted = !exchange.longRunning() && !asked.user().inGroup(UserInfo.GROUP_MASTERS);
        if (counted && !limiter.enter(info.verb())) {
            drop(exchange, info, query, asked);
            return;
        }
        try {
            withAuthorization(exchange, info, query, asked);
        } finally {
            if (counted) {
                limiter.leave(info.verb());
            }
        }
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

    /** As upstream, gives a client without credentials one request for each HTTP/2 connection. */
    private UserInfo identify(ServerExchange exchange, String path) {
        boolean known = false;
        try {
            UserInfo user = authenticate(exchange, path);
            known =
                    !user.name().equals(UserInfo.ANONYMOUS)
                            && !user.inGroup(UserInfo.GROUP_UNAUTHENTICATED);
            return user;
        } finally {
            if (known) {
                exchange.connection().client().markAuthenticated();
            } else {
                exchange.askToReconnect();
            }
        }
    }

    private UserInfo authenticate(ServerExchange exchange, String path) {
        AuthenticationRequest request =
                new AuthenticationRequest(
                        name -> exchange.headers().getAll(name),
                        exchange.headers().names().stream()
                                .map(name -> name.toLowerCase(Locale.ROOT))
                                .toList(),
                        exchange.connection().clientCertificates(),
                        List.of(),
                        path);
        access.presented(request.clientCertificates());
        try {
            Authentication found = authenticator.authenticate(request).orElse(null);
            if (found != null) {
                access.authenticated("success");
                return found.user();
            }
            access.authenticated("failure");
        } catch (AuthenticationException e) {
            access.authenticated("error");
            log.error("Unable to authenticate the request", "err", e.getMessage());
        }
        throw ApiException.unauthorized();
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
