package io.jarnetes.tests.kubernetes.histories;

import io.jarnetes.base.Activity;
import io.jarnetes.base.Rhythm;
import io.jarnetes.base.ServerTime;
import io.jarnetes.controllermanager.ControllerManager;
import io.jarnetes.controllermanager.ControllerManagerConfig;
import io.jarnetes.controllermanager.framework.Settings;
import io.jarnetes.kubeclient.FakeCluster;
import io.jarnetes.kubeclient.ManualClock;
import io.jarnetes.kubeclient.ReconcileLoop;
import io.jarnetes.kubeclient.Settler;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.scheduler.Scheduler;
import io.jarnetes.scheduler.SchedulerConfig;
import io.jarnetes.scheduler.plugins.DefaultPlugins;
import io.jarnetes.tests.kubernetes.histories.Action.Request;
import io.jarnetes.tests.kubernetes.histories.Journal.Change;
import io.jarnetes.text.flags.FlagException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A {@link Cluster} with our controller manager and scheduler, in which time stands still. */
final class OurCluster implements Settler.Server, AutoCloseable {

    /** Far more than the slowest rollout takes. */
    private static final int MAX_ROUNDS = 200;

    /** Nodes send heartbeats by the machine's time, so they must never count as silent. */
    private static final Duration NODE_GRACE = Duration.ofDays(1000);

    private final ServerTime time = new ServerTime(new ManualClock(FakeCluster.START), () -> 0);
    private final FaultLog log = new FaultLog();
    private final Cluster cluster;
    private final Settler settler;
    private @Nullable ControllerManager manager;
    private @Nullable Scheduler scheduler;

    OurCluster(Path dir) throws IOException, FlagException {
        cluster = new Cluster(dir, time, log);
        settler = new Settler(this);
        settler.follow(cluster.nodes().supervisor());
        start();
    }

    /** Empties the cluster, and moves the time to where every CronJob's schedule begins. */
    void reset() {
        do {
            settle();
        } while (cluster.erase());
        pass(Rhythm.untilNext(Duration.ofMinutes(5), time.monotonic()));
        var _ = journal().takeChanges();
    }

    void restart() {
        stop();
        start();
    }

    /** Leaves nothing of a failed history that could fail the next one. */
    void recover() {
        stop();
        var _ = cluster.erase();
        start();
    }

    private void start() {
        Settings settings = new Settings("CA", null, null, Duration.ZERO, null, NODE_GRACE, 12_500);
        try {
            manager =
                    ControllerManager.start(
                            new ControllerManagerConfig(
                                    cluster.config("kube-controller-manager"),
                                    null,
                                    List.of("*"),
                                    true,
                                    null,
                                    settings,
                                    CompletableFuture.completedFuture(null)),
                            time,
                            time.monotonic(),
                            log);
            settler.follow(manager.supervisor());
            scheduler = Scheduler.start(schedulerConfig(), time, log);
            settler.follow(scheduler.supervisor());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        // The garbage collector begins a second after the other controllers.
        pass(Duration.ofSeconds(1));
    }

    /** Upstream's defaults, without a Lease. */
    private SchedulerConfig schedulerConfig() {
        return new SchedulerConfig(
                cluster.config("kube-scheduler"),
                null,
                null,
                List.of(DefaultPlugins.profile()),
                Duration.ofSeconds(1),
                Duration.ofSeconds(10),
                Duration.ofMinutes(5),
                "host");
    }

    private void stop() {
        if (manager != null) {
            manager.close();
            settler.forget(manager.supervisor());
        }
        if (scheduler != null) {
            scheduler.close();
            settler.forget(scheduler.supervisor());
        }
        manager = null;
        scheduler = null;
    }

    Journal journal() {
        return cluster.journal();
    }

    /** See {@link Cluster#send}. */
    int send(Request request) {
        return cluster.send(request);
    }

    /** Settles, moves the time forward in one leap, and settles again. */
    void pass(Duration by) {
        settle();
        if (by.isPositive()) {
            var _ = advance(by);
            settle();
        }
    }

    /**
     * @return the state of all activities just before the time moved
     */
    private Map<Activity, Activity.State> advance(Duration by) {
        Map<Activity, Activity.State> before = new HashMap<>();
        // The programs' own preparations run before this one, and may have started new work.
        try (var _ = time.beforeAdvance(() -> before.putAll(settler.rest()))) {
            time.advance(by);
        }
        return before;
    }

    /**
     * Waits for rest. The backoff of queues ends as the time moves, but the scheduler's goes by the
     * machine's time, so it is cut short once.
     */
    private void settle() {
        settler.rest().keySet().stream()
                .filter(activity -> !(activity instanceof ReconcileLoop))
                .forEach(Activity::retryNow);
        var _ = settler.rest();
    }

    /**
     * Lets time pass until no object changes in a whole series of leaps. After a change, the series
     * begins again.
     *
     * @return all changes that weren't taken from the journal before
     */
    List<Change> runOut(List<Duration> leaps) {
        settler.rest().keySet().forEach(Activity::retryNow);
        List<Change> all = new ArrayList<>(takeChanges());
        int quiet = 0;
        for (int round = 0; quiet < leaps.size(); round++) {
            pass(leaps.get(quiet));
            List<Change> changes = takeChanges();
            all.addAll(changes);
            quiet = changes.isEmpty() ? quiet + 1 : 0;
            if (round > MAX_ROUNDS && quiet == 0) {
                throw new AssertionError("objects never stop changing: " + changes);
            }
        }
        return all;
    }

    /**
     * A StatefulSet keeps trying to create a Pod whose name is taken. As upstream, admission counts
     * each attempt against the quota, and the quota's controller corrects that.
     */
    private List<Change> takeChanges() {
        return journal().takeChanges().stream()
                .filter(change -> !change.key().contains("/resourcequotas/") || !nameIsTaken())
                .toList();
    }

    private boolean nameIsTaken() {
        Collection<KubeObject> all = journal().objects().values();
        return all.stream()
                .filter(set -> set.kind().equals("StatefulSet"))
                .anyMatch(set ->
                        all.stream()
                                .filter(pod ->
                                        pod.kind().equals("Pod") && !pod.controlledBy(set.uid()))
                                .anyMatch(pod -> pod.name().matches(set.name() + "-\\d")));
    }

    /** The queues that work within this time, although nothing is written. */
    List<String> workingWithin(Duration moment) {
        long revision = progress();
        Map<Activity, Activity.State> before = advance(moment);
        List<String> working =
                settler.rest().entrySet().stream()
                        .filter(now -> now.getKey() instanceof ReconcileLoop)
                        .filter(now -> !now.getValue().equals(before.get(now.getKey())))
                        .map(now -> now.getValue().name())
                        .toList();
        // A node's heartbeat can come at any time, and wakes those who watch nodes.
        return progress() == revision ? working : workingWithin(moment);
    }

    @Override
    public long progress() {
        return journal().revision();
    }

    @Override
    public boolean delivered(Informer informer, long revision) {
        return journal().delivered(informer, revision);
    }

    @Override
    public void check() {
        log.check();
    }

    @Override
    public void close() {
        stop();
        cluster.close();
    }
}
