package io.jarnetes.scheduler;

import io.jarnetes.base.ServerTime;
import io.jarnetes.base.Watchdog;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.StoppedException;
import io.jarnetes.kubeclient.component.ComponentFlags;
import io.jarnetes.kubeclient.component.LeaderElector;
import io.jarnetes.kubeclient.component.RunningComponent;
import io.jarnetes.kubeclient.component.ServingConfig;
import io.jarnetes.kubeclient.component.ServingEndpoint;
import io.jarnetes.kubeclient.informers.Informers;
import io.jarnetes.pki.SelfSigned;
import io.jarnetes.scheduler.framework.Profile;
import io.jarnetes.scheduler.queue.Nominator;
import io.jarnetes.scheduler.queue.SchedulingQueue;
import java.io.IOException;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A running scheduler: it fills its cache, competes for the Lease, and then schedules pods until it
 * is closed or loses the Lease.
 */
public final class Scheduler extends RunningComponent {

    private static final String NAME = "kube-scheduler";
    private static final String USER_AGENT =
            NAME + "/" + ComponentFlags.VERSION + " (jarnetes) scheduler";
    private static final long FLUSH_MILLIS = 30_000;

    private final SchedulerConfig config;
    private final Log log;
    private final Clock clock;
    private final Metrics metrics = new Metrics();
    private final SchedulerMetrics attempts;
    private final ApiClient client;
    private final Informers informers;
    private final Cache cache = new Cache();
    private final SchedulingQueue queue;
    private final PodEvents events;
    private final EventRecorder elections;
    private final @Nullable ServingEndpoint serving;

    private final Thread main;
    private final Thread flusher;
    private volatile @Nullable Thread cycles;

    private Scheduler(SchedulerConfig config, ServerTime time, Log log) throws IOException {
        super(log, "Shutting down after a fatal error");
        this.config = config;
        this.clock = time.clock();
        this.log = log;
        this.client = ApiClient.connect(config.kubeconfig(), USER_AGENT, metrics);
        this.informers = new Informers(client, log, supervisor);
        this.queue =
                new SchedulingQueue(
                        config.firstBackoff(),
                        config.lastBackoff(),
                        config.longestUnschedulable(),
                        System::nanoTime);
        this.attempts = new SchedulerMetrics(metrics, queue);
        this.events =
                new PodEvents(
                        config.profiles(),
                        name ->
                                new EventRecorder(
                                        client.withOwnLimit(),
                                        EventRecorder.Style.EVENTS_V1,
                                        name,
                                        config.host(),
                                        clock,
                                        log,
                                        supervisor));
        // Upstream uses the older Event API for leader election.
        this.elections =
                new EventRecorder(
                        client,
                        EventRecorder.Style.CORE,
                        config.profiles().getFirst().schedulerName(),
                        config.host(),
                        clock,
                        log,
                        supervisor);
        ServingConfig server = config.serving();
        try {
            this.serving =
                    server == null
                            ? null
                            : ServingEndpoint.start(
                                    server, SelfSigned::entry, client, this::healthy, metrics, log);
        } catch (IOException | RuntimeException e) {
            closeClients();
            throw e;
        }
        this.main = supervisor.thread(NAME + "-election", this::run);
        this.flusher =
                Thread.ofVirtual().name(NAME + "-flush").unstarted(supervisor.vital(this::flush));
    }

    /**
     * Starts a scheduler and returns at once.
     *
     * @throws IOException if credentials or the serving address can't be used
     */
    public static Scheduler start(SchedulerConfig config, ServerTime time, Log log)
            throws IOException {
        Watchdog.start();
        Scheduler scheduler = new Scheduler(config, time, log);
        scheduler.supervisor.track(scheduler.queue);
        scheduler.main.start();
        scheduler.flusher.start();
        return scheduler;
    }

    Metrics metrics() {
        return metrics;
    }

    private void run() {
        Map<String, Profile> profiles = new LinkedHashMap<>();
        config.profiles().forEach(profile -> profiles.put(profile.schedulerName(), profile));
        log.info("Starting Kubernetes Scheduler", "version", ComponentFlags.VERSION);
        try {
            Nominator nominator = new Nominator();
            ClusterWatch watch = new ClusterWatch(cache, queue, nominator, profiles.keySet());
            LeaderElector.Settings election = config.leaderElection();
            LeaderElector elector =
                    election == null ? null : new LeaderElector(client, election, clock, log);
            if (elector == null) {
                watch.follow(informers);
            } else {
                // Informers that began before the API server is up would back off for seconds.
                elector.acquire(() -> watch.follow(informers));
            }
            // On a slow machine, filling the cache takes longer than the lease lasts.
            Thread started =
                    Thread.ofVirtual()
                            .name(NAME + "-cycles")
                            .start(supervisor.vital(() -> schedule(nominator, profiles)));
            cycles = started;
            if (closed) {
                started.interrupt();
            }
            if (elector != null) {
                elector.announce(elections);
                elector.renew();
                leaseLost("Leaderelection lost");
            }
        } catch (InterruptedException | StoppedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void schedule(Nominator nominator, Map<String, Profile> profiles) {
        try {
            SchedulingLoop loop =
                    new SchedulingLoop(
                            client,
                            informers.of(Resource.PODS),
                            new ClaimGate(informers, queue),
                            new Siblings(informers),
                            cache,
                            queue,
                            nominator,
                            profiles,
                            events,
                            attempts,
                            new SplittableRandom(),
                            clock,
                            log,
                            supervisor);
            informers.of(Resource.PODS).handle(events);
            informers.awaitSynced();
            loop.run();
        } catch (StoppedException e) {
            // The scheduler was closed.
        }
    }

    private void flush() {
        try {
            while (true) {
                Thread.sleep(FLUSH_MILLIS);
                queue.flushOld();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Ends everything at once. The Lease isn't released, so a restart with the same identity
     * continues it.
     */
    @Override
    public void close() {
        closed = true;
        main.interrupt();
        flusher.interrupt();
        queue.close();
        Thread running = cycles;
        if (running != null) {
            running.interrupt();
        }
        if (serving != null) {
            serving.close();
        }
        closeClients();
    }

    private void closeClients() {
        events.close();
        elections.close();
        informers.close();
        client.close();
    }
}
