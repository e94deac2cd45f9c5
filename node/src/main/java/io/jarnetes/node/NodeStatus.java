package io.jarnetes.node;

import io.jarnetes.base.ServerTime;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.Tasks;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.objects.Node;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reports a node's status: every five minutes, as soon as somebody has changed its extended
 * resources, and as soon as the node is back after a silence in which it was declared dead. The
 * node's thread writes; {@link #heard} and {@link #seen} are for any thread.
 */
final class NodeStatus {

    /** How often a kubelet reports its whole status even if nothing has changed. */
    private static final Duration PERIOD = Duration.ofMinutes(5);

    /** A longer time between two heartbeats means that at least two are missing. */
    private static final Duration SILENCE = Duration.ofSeconds(25);

    /** The controller may have decided just before the first heartbeat, and write after it. */
    private static final int CHECKS_AFTER_SILENCE = 2;

    private final ApiClient client;
    private final String name;
    private final String address;
    private final InetSocketAddress logs;
    private final String version;
    private final Clock clock;
    private final Clock monotonic;
    private final Tasks tasks;
    private final Log log;
    private final Semaphore wanted = new Semaphore(0);
    private final AtomicInteger checks = new AtomicInteger();
    private volatile Instant reportedAt;

    /** Whether the Node's extended resources needed corrections when it was last seen. */
    private volatile boolean outdated;

    /** By the wall clock: only that shows how long the machine was suspended. */
    private volatile Instant heardAt;

    NodeStatus(
            ApiClient client,
            String name,
            String address,
            InetSocketAddress logs,
            String version,
            ServerTime time,
            Tasks tasks,
            Log log) {
        this.client = client;
        this.name = name;
        this.address = address;
        this.logs = logs;
        this.version = version;
        this.clock = time.clock();
        this.monotonic = time.monotonic();
        this.tasks = tasks;
        this.log = log;
        this.reportedAt = monotonic.instant();
        this.heardAt = clock.instant();
    }

    /** The status of a node that has been Ready since the given time. */
    ObjectNode ready(Instant since) {
        ObjectNode status = NodeObject.status(name, address, logs, version, clock.instant());
        status.set("conditions", NodeObject.conditions(since, clock.instant()));
        return status;
    }

    /** Notes that a heartbeat has reached the API server. Never blocks. */
    void heard() {
        Instant now = clock.instant();
        if (heardAt.plus(SILENCE).isBefore(now)) {
            checks.set(CHECKS_AFTER_SILENCE);
        }
        heardAt = now;
        if (checks.get() > 0 || outdated || due()) {
            wake();
        }
    }

    /** Notes a new state of the Node. Never blocks. */
    void seen(KubeObject node) {
        ObjectNode corrections = NodeResources.corrections(new Node(node), false);
        outdated =
                corrections.path("allocatable").propertyNames().stream()
                        .anyMatch(PodResources::extended);
        if (outdated) {
            wake();
        }
    }

    private void wake() {
        tasks.begin();
        wanted.release();
    }

    private boolean due() {
        return reportedAt.plus(PERIOD).isBefore(monotonic.instant());
    }

    /** Reports whenever it is necessary, until the thread is interrupted. */
    void keep() throws InterruptedException {
        while (true) {
            wanted.acquire();
            int requests = 1 + wanted.drainPermits();
            try {
                KubeObject there = read();
                // A restored snapshot of etcd has the port of an earlier run.
                boolean moved =
                        there.tree()
                                        .at("/status/daemonEndpoints/kubeletEndpoint/Port")
                                        .asInt(logs.getPort())
                                != logs.getPort();
                boolean dead = there.condition("Ready").status().equals("Unknown");
                if (due() || moved || outdated || dead) {
                    report(there, false);
                }
                checks.updateAndGet(left -> Math.max(0, left - 1));
            } catch (ApiException e) {
                log.error("Error updating node status, will retry", "err", e.getMessage());
            }
            for (int i = 0; i < requests; i++) {
                tasks.end();
            }
        }
    }

    /** Writes the whole status of a node that starts, and whose Node exists. */
    KubeObject report() {
        return report(read(), true);
    }

    KubeObject read() {
        return KubeObject.of(client.get(Resource.NODES.path("", name)));
    }

    private KubeObject report(KubeObject there, boolean starting) {
        Instant since =
                there.conditionTrue("Ready")
                        ? KubeObject.time(there.condition("Ready").lastTransitionTime())
                                .orElse(clock.instant())
                        : clock.instant();
        // A Node that an older version has registered lacks the label.
        ObjectNode metadata = Json.of("labels", Json.of(NodeObject.SIMULATED, "true"));
        ObjectNode status = ready(since).remove(List.of("capacity", "allocatable"));
        status.setAll(NodeResources.corrections(new Node(there), starting));
        KubeObject written =
                client.patch(
                        Resource.NODES.path("", name, "status"),
                        ApiClient.Patch.STRATEGIC,
                        Json.of("metadata", metadata, "status", status));
        reportedAt = monotonic.instant();
        return written;
    }
}
