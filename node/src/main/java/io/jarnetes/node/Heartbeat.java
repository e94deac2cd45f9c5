package io.jarnetes.node;

import io.jarnetes.base.Rhythm;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.Tasks;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Lease;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Renews a node's Lease in kube-node-lease. It never blocks, so one platform thread is the timer of
 * a thousand nodes, and no beat waits for the virtual threads that run their pods.
 */
final class Heartbeat {

    private static final int LEASE_SECONDS = 40;

    /** A quarter of the lease's duration, as in kubelets. */
    private static final Duration PERIOD = Duration.ofSeconds(10);

    /** A beat that gets no answer leaves time for another one before the Lease expires. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /**
     * Nodes renew in up to this many groups, whose moments are also those of leader elections. One
     * group would be a burst of a thousand writes in a large cluster.
     */
    private static final int GROUPS = 5;

    /** Writes that arrive together are cheaper, so a group is filled before the next one. */
    private static final int GROUP_SIZE = 100;

    private final ApiClient client;
    private final String name;
    private final String uid;
    private final int group;
    private final Clock clock;
    private final Log log;
    private final Runnable onRenewal;
    private final Tasks tasks;
    private volatile @Nullable KubeObject lease;

    /**
     * @param onRenewal called after each beat that arrived; must not block
     */
    Heartbeat(
            ApiClient client,
            String name,
            String uid,
            int position,
            Clock clock,
            Runnable onRenewal,
            Tasks tasks,
            Log log) {
        this.client = client.withTimeout(TIMEOUT);
        this.name = name;
        this.uid = uid;
        this.group = position / GROUP_SIZE % GROUPS;
        this.clock = clock;
        this.onRenewal = onRenewal;
        this.tasks = tasks;
        this.log = log;
    }

    /** Beats now, and then in the rhythm of this node's group until the timer is shut down. */
    void start(ScheduledExecutorService timer, Supervisor supervisor) {
        Runnable next = supervisor.vital(() -> start(timer, supervisor));
        tasks.begin();
        beat().whenComplete((done, failure) -> {
            supervisor.check(failure);
            tasks.end();
            Duration rest = Rhythm.untilNext(PERIOD, PERIOD.dividedBy(GROUPS).multipliedBy(group));
            try {
                timer.schedule(next, rest.toNanos(), TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException e) {
                // The nodes were closed.
            }
        });
    }

    /** Renews the Lease once. After a failure, the next beat reads it again. */
    private CompletableFuture<KubeObject> beat() {
        KubeObject known = lease;
        CompletableFuture<KubeObject> written =
                known != null
                        ? update(known)
                        : client.sendAsync("GET", path(), null)
                                .thenCompose(this::update)
                                .exceptionallyCompose(this::createIfMissing);
        return written.whenComplete((renewed, failure) -> {
            lease = renewed;
            if (failure == null) {
                onRenewal.run();
            } else {
                log.debug("Failed to update lease", "node", name, "err", failure.getMessage());
            }
        });
    }

    private CompletableFuture<KubeObject> update(KubeObject current) {
        return client.sendAsync("PUT", path(), renewed(current));
    }

    private CompletableFuture<KubeObject> createIfMissing(Throwable failure) {
        return failure.getCause() instanceof ApiException e && e.notFound()
                ? client.sendAsync("POST", Resource.LEASES.path(Lease.NODE_NAMESPACE), fresh())
                : CompletableFuture.failedFuture(failure);
    }

    private String path() {
        return Resource.LEASES.path(Lease.NODE_NAMESPACE, name);
    }

    private ObjectNode fresh() {
        ObjectNode metadata = Json.of("name", name, "namespace", Lease.NODE_NAMESPACE);
        metadata.withArrayProperty("ownerReferences")
                .add(Json.of("apiVersion", "v1", "kind", "Node", "name", name, "uid", uid));
        return Json.of(
                "apiVersion",
                Resource.LEASES.apiVersion(),
                "kind",
                Resource.LEASES.kind(),
                "metadata",
                metadata,
                "spec",
                Json.of(
                        "holderIdentity", name,
                        "leaseDurationSeconds", LEASE_SECONDS,
                        "renewTime", KubeObject.microTime(clock.instant())));
    }

    private ObjectNode renewed(KubeObject current) {
        ObjectNode tree = current.copy();
        tree.withObjectProperty("spec")
                .put("holderIdentity", name)
                .put("leaseDurationSeconds", LEASE_SECONDS)
                .put("renewTime", KubeObject.microTime(clock.instant()));
        return tree;
    }
}
