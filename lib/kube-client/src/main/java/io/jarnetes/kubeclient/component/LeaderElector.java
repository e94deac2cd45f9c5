package io.jarnetes.kubeclient.component;

import io.jarnetes.base.Rhythm;
import io.jarnetes.base.Watchdog;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Lease;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Holds a Lease, so that only one of several instances works, as client-go's leader election does.
 * Another holder's lease counts as expired if it hasn't changed for its duration. That duration is
 * measured by the time that this process has been running: the wall clock may be set at any time,
 * and after a pause of the machine the holder must get a chance to renew.
 *
 * <p>Use it on a platform thread that does nothing else, so that no other work delays a renewal.
 */
public final class LeaderElector {

    /**
     * @param identity {@code <host>_<uuid>}; an instance that restarts with the same identity
     *     continues its lease at once
     * @param leaseDuration how long others wait for a holder that is silent (15 s)
     * @param renewDeadline how long the holder tries to renew before it gives up (10 s)
     * @param retryPeriod between two tries (2 s)
     */
    public record Settings(
            String namespace,
            String name,
            String identity,
            Duration leaseDuration,
            Duration renewDeadline,
            Duration retryPeriod) {}

    private static final long MIN_PAUSE_MILLIS = 25;
    private static final long MAX_PAUSE_MILLIS = 1000;

    /**
     * For this long after the start an unreachable API server isn't reported, because it may still
     * be starting.
     */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** After a try that succeeded this slowly, the machine or the server counts as overloaded. */
    private static final Duration SLOW_TRY = Duration.ofSeconds(1);

    private static final Duration OVERLOAD_LASTS = Duration.ofMinutes(2);

    private final ApiClient client;
    private final Settings settings;
    private final Clock clock;
    private final Clock monotonic;
    private final Log log;
    private @Nullable Lease observed;
    private @Nullable ApiException failure;
    private Instant observedAt = Instant.EPOCH;
    private Instant overloadedUntil = Instant.MIN;
    private @Nullable Instant leadsUntil;

    /**
     * @param clock gives the times that are written into the Lease
     */
    public LeaderElector(ApiClient client, Settings settings, Clock clock, Log log) {
        this(client, settings, clock, Watchdog.clock(), log);
    }

    LeaderElector(ApiClient client, Settings settings, Clock clock, Clock monotonic, Log log) {
        this.client = client;
        this.settings = settings;
        this.clock = clock;
        this.monotonic = monotonic;
        this.log = log;
    }

    /** Blocks until this instance holds the lease. */
    public void acquire() throws InterruptedException {
        acquire(() -> {});
    }

    /**
     * Blocks until this instance holds the lease.
     *
     * @param reached runs once, as soon as the API server has shown the lease, whoever holds it
     */
    public void acquire(Runnable reached) throws InterruptedException {
        String lock = settings.namespace() + "/" + settings.name();
        log.info("attempting to acquire leader lease " + lock + "...");
        Instant began = monotonic.instant();
        Set<Integer> loggedCodes = new HashSet<>();
        boolean announced = false;
        while (true) {
            boolean held = tryOnce();
            if (!announced && observed != null) {
                reached.run();
                announced = true;
            }
            if (held) {
                break;
            }
            Duration waited = Duration.between(began, monotonic.instant());
            ApiException error = failure;
            // A server that was unreachable may refuse us once it is back, so each kind is logged.
            if (error != null && waited.compareTo(PATIENCE) > 0 && loggedCodes.add(error.code())) {
                log.error("error retrieving resource lock " + lock + ": " + error.getMessage());
            }
            Thread.sleep(observed == null ? pauseAfter(waited) : settings.retryPeriod());
        }
        log.info("successfully acquired lease " + lock);
    }

    /**
     * The pause while the lease can't be read. A server that is still starting is asked again soon,
     * and one that stays broken less and less often.
     */
    static Duration pauseAfter(Duration waited) {
        return Duration.ofMillis(
                Math.clamp(waited.toMillis() / 200, MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS));
    }

    /**
     * Renews the lease. Returns when renewing has failed for the whole renew deadline, or when
     * another instance holds the lease.
     */
    public void renew() throws InterruptedException {
        Instant renewed = monotonic.instant();
        while (Duration.between(renewed, monotonic.instant()).compareTo(settings.renewDeadline())
                < 0) {
            leadsUntil = renewed.plus(settings.retryPeriod()).plus(settings.renewDeadline());
            Thread.sleep(Rhythm.untilNext(settings.retryPeriod()));
            if (tryOnce()) {
                renewed = monotonic.instant();
            } else if (observed != null && !heldByUs(observed)) {
                return;
            }
        }
        log.error(
                "Failed to renew lease",
                "lease",
                settings.namespace() + "/" + settings.name(),
                "err",
                "context deadline exceeded");
    }

    /** Records an event on the Lease that says who leads now. */
    public void announce(EventRecorder events) {
        KubeObject lease = observed;
        if (lease != null) {
            events.normal(lease, "LeaderElection", settings.identity() + " became leader");
        }
    }

    /** Tries once to acquire or renew the lease. */
    boolean tryOnce() {
        Instant began = monotonic.instant();
        boolean held = acquireOrRenew();
        Instant ended = monotonic.instant();
        if (held && began.plus(SLOW_TRY).isBefore(ended)) {
            overloadedUntil = ended.plus(OVERLOAD_LASTS);
        }
        return held;
    }

    /**
     * How long the next request may take, which is never beyond the end of our leadership. Usually
     * it is half of the deadline, so that a request that got lost can be repeated. Under overload a
     * late answer is likelier than none, and a second request would be just as slow.
     */
    Duration requestLimit() {
        Instant now = monotonic.instant();
        Duration limit = settings.renewDeadline().dividedBy(now.isBefore(overloadedUntil) ? 1 : 2);
        Instant end = leadsUntil;
        return end == null || now.plus(limit).isBefore(end) ? limit : Duration.between(now, end);
    }

    private ApiClient limited() {
        return client.withTimeout(requestLimit());
    }

    private boolean acquireOrRenew() {
        failure = null;
        try {
            if (observed != null && heldByUs(observed) && renewWithoutReading(observed)) {
                return true;
            }
            Lease current = readLease();
            if (current == null) {
                observe(
                        new Lease(
                                limited().create(Resource.LEASES, settings.namespace(), fresh())));
                return true;
            }
            if (!heldByUs(current) && !expired(current)) {
                return false;
            }
            observe(new Lease(limited().update(Resource.LEASES, renewed(current))));
            return true;
        } catch (ApiException e) {
            if (e.conflict()) {
                observed = null;
            }
            failure = e;
            log.debug("Error retrieving or renewing the lease", "err", e.getMessage());
            return false;
        }
    }

    /**
     * Returns false if the lease has changed since we saw it. The caller must then read it at once:
     * the change may be our own renewal that timed out, and that took half of the deadline.
     */
    private boolean renewWithoutReading(Lease ours) {
        try {
            observe(new Lease(limited().update(Resource.LEASES, renewed(ours))));
            return true;
        } catch (ApiException e) {
            if (e.conflict() || e.notFound()) {
                return false;
            }
            throw e;
        }
    }

    private @Nullable Lease readLease() {
        Lease found =
                limited()
                        .find(Resource.LEASES, settings.namespace(), settings.name())
                        .map(Lease::new)
                        .orElse(null);
        if (found != null) {
            observe(found);
        }
        return found;
    }

    private void observe(Lease lease) {
        if (observed == null || !observed.spec().equals(lease.spec())) {
            observedAt = monotonic.instant();
        }
        observed = lease;
    }

    private boolean heldByUs(Lease lease) {
        return lease.holder().equals(settings.identity());
    }

    private boolean expired(Lease lease) {
        int seconds = lease.durationSeconds();
        return lease.holder().isEmpty()
                || observedAt.plusSeconds(seconds).isBefore(monotonic.instant());
    }

    private ObjectNode fresh() {
        String now = KubeObject.microTime(clock.instant());
        return Json.of(
                "metadata",
                Json.of("name", settings.name(), "namespace", settings.namespace()),
                "spec",
                Json.of(
                        "holderIdentity",
                        settings.identity(),
                        "leaseDurationSeconds",
                        settings.leaseDuration().toSeconds(),
                        "acquireTime",
                        now,
                        "renewTime",
                        now,
                        "leaseTransitions",
                        0));
    }

    private ObjectNode renewed(Lease current) {
        ObjectNode lease = current.copy();
        ObjectNode spec = lease.withObjectProperty("spec");
        String now = KubeObject.microTime(clock.instant());
        if (!heldByUs(current)) {
            spec.put("acquireTime", now);
            spec.put("leaseTransitions", current.transitions() + 1);
        }
        spec.put("holderIdentity", settings.identity());
        spec.put("leaseDurationSeconds", settings.leaseDuration().toSeconds());
        spec.put("renewTime", now);
        return lease;
    }
}
