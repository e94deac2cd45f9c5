package io.jarnetes.controllermanager.framework;

import io.jarnetes.base.ServerTime;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.ReconcileLoop;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.StoppedException;
import io.jarnetes.kubeclient.Tasks;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubeclient.informers.Informers;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The clients, informers, clocks and queues that a controller uses. Informers are shared by all
 * controllers and act as the manager; writes go through {@link #client}, as the controller's own
 * service account.
 *
 * <p>Each controller has its own context ({@link #start}), whose queues reconcile nothing until
 * every informer that the controller asked for is synced.
 */
public final class ControllerContext implements AutoCloseable {

    private static final Duration FIRST_ROUND_LIMIT = Duration.ofSeconds(5);
    private static final Duration FIRST_ROUND_POLL = Duration.ofMillis(5);

    private final Function<String, ApiClient> clients;
    private final ApiClient manager;
    private final Informers informers;
    private final Settings settings;
    private final ServerTime time;
    private final Clock clock;
    private final Clock monotonic;
    private final Log log;
    private final Supervisor supervisor;
    private final Shared shared;
    private final List<Informer> needed = new CopyOnWriteArrayList<>();

    /** What the contexts of all controllers have started. */
    private record Shared(
            List<EventRecorder> recorders,
            List<ServerTime.Following> preparations,
            List<ReconcileLoop<?>> loops,
            Tasks firstRound,
            Metrics metrics) {}

    /**
     * @param clients gives the client of a service account
     * @param manager the manager's own client
     * @param time the time by which controllers act, and that they write into objects
     * @param monotonic for what programs expect of each other, such as heartbeats: {@link
     *     io.jarnetes.base.Watchdog#clock}
     */
    public ControllerContext(
            Function<String, ApiClient> clients,
            ApiClient manager,
            Informers informers,
            Settings settings,
            ServerTime time,
            Clock monotonic,
            Metrics metrics,
            Log log,
            Supervisor supervisor) {
        this(
                clients,
                manager,
                informers,
                settings,
                time,
                monotonic,
                log,
                supervisor,
                new Shared(
                        new CopyOnWriteArrayList<>(),
                        new CopyOnWriteArrayList<>(),
                        new CopyOnWriteArrayList<>(),
                        Tasks.of("first-round", supervisor),
                        metrics));
    }

    private ControllerContext(
            Function<String, ApiClient> clients,
            ApiClient manager,
            Informers informers,
            Settings settings,
            ServerTime time,
            Clock monotonic,
            Log log,
            Supervisor supervisor,
            Shared shared) {
        this.shared = shared;
        this.clients = clients;
        this.manager = manager;
        this.informers = informers;
        this.settings = settings;
        this.time = time;
        this.clock = time.clock();
        this.monotonic = monotonic;
        this.log = log;
        this.supervisor = supervisor;
    }

    /** Starts a controller with a context of its own, which is closed together with this one. */
    public Controller start(Controller.Starter starter) {
        return starter.start(
                new ControllerContext(
                        clients,
                        manager,
                        informers,
                        settings,
                        time,
                        monotonic,
                        log,
                        supervisor,
                        shared));
    }

    /**
     * @param account of kube-system, such as {@code deployment-controller}
     */
    public ApiClient client(String account) {
        return clients.apply(account);
    }

    /** The manager's own client, which may list and watch everything. */
    public ApiClient manager() {
        return manager;
    }

    /** The shared informer. It is synced in every reconcile, but may not be in handlers. */
    public Informer informer(Resource resource) {
        Informer informer = informers.of(resource);
        needed.add(informer);
        return informer;
    }

    /** The same for the objects of one name, so that no copies of the others are held. */
    public Informer informer(Resource resource, String name) {
        Informer informer = informers.named(resource, name);
        needed.add(informer);
        return informer;
    }

    /** For resources that are found by discovery and may never sync, so no queue waits for them. */
    public Informers informers() {
        return informers;
    }

    /** A recorder for events of this component, which writes as the account. */
    public EventRecorder events(String component, String account) {
        EventRecorder recorder =
                new EventRecorder(
                        clients.apply(account),
                        EventRecorder.Style.CORE,
                        component,
                        "",
                        clock,
                        log,
                        supervisor);
        shared.recorders.add(recorder);
        return recorder;
    }

    /**
     * A work queue for a controller, not yet started.
     *
     * @param name labels its metrics, so it is that of upstream's queue if there is one
     * @param workers how many keys are processed in parallel
     */
    public <K> ReconcileLoop<K> loop(
            String name, int workers, ReconcileLoop.Reconciler<K> reconciler) {
        ReconcileLoop<K> loop =
                new ReconcileLoop<>(
                        name,
                        workers,
                        time,
                        log,
                        supervisor,
                        key -> {
                            needed.forEach(Informer::awaitSynced);
                            reconciler.reconcile(key);
                        });
        loop.measure(shared.metrics);
        shared.loops.add(loop);
        return loop;
    }

    public <K> ReconcileLoop<K> loop(
            String name, Tunable<Integer> workers, ReconcileLoop.Reconciler<K> reconciler) {
        return loop(name, settings.get(workers), reconciler);
    }

    /**
     * Runs the work in the background once every controller has handled the objects that existed at
     * its start. If that takes too long, the work runs anyway.
     */
    public void afterFirstRound(Runnable work) {
        shared.firstRound.start(() -> {
            try {
                awaitFirstRound();
            } catch (StoppedException e) {
                return;
            }
            work.run();
        });
    }

    private void awaitFirstRound() {
        long end = time.nanoTime() + FIRST_ROUND_LIMIT.toNanos();
        for (Informer informer : informers.all()) {
            informer.awaitSynced(end - time.nanoTime(), TimeUnit.NANOSECONDS);
        }
        for (ReconcileLoop<?> loop : shared.loops) {
            // A queue may wait for a later attempt. So may this task, and then neither is busy.
            while (!loop.idle() && end - time.nanoTime() > 0) {
                shared.firstRound.backOff(FIRST_ROUND_POLL);
            }
        }
    }

    /** As {@link ServerTime#beforeAdvance}. Time moves even if the API server is down. */
    public void beforeAdvance(Runnable preparation) {
        shared.preparations.add(
                time.beforeAdvance(() -> {
                    try {
                        preparation.run();
                    } catch (ApiException | StoppedException e) {
                        log.error("Failed to catch up before time moves", "err", e.getMessage());
                    }
                }));
    }

    public Settings settings() {
        return settings;
    }

    public Clock clock() {
        return clock;
    }

    /**
     * A clock for durations. Neither setting the wall clock nor a pause of the process moves it.
     */
    public Clock monotonic() {
        return monotonic;
    }

    public Log log() {
        return log;
    }

    @Override
    public void close() {
        shared.preparations.forEach(ServerTime.Following::close);
        shared.recorders.forEach(EventRecorder::close);
    }
}
