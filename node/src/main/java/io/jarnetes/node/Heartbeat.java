package io.jarnetes.node;

import io.jarnetes.base.Rhythm;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Lease;
import java.time.Clock;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Renews a node's Lease in kube-node-lease. Used by a single thread. */
final class Heartbeat {

    private static final int LEASE_SECONDS = 40;

    /** A quarter of the lease's duration, as in kubelets. */
    private static final Duration PERIOD = Duration.ofSeconds(10);

    /**
     * Nodes renew in up to this many groups, whose moments are also those of leader elections. One
     * group would be a burst of a thousand writes in a large cluster.
     */
    private static final int GROUPS = 5;

    /** Writes that arrive together are cheaper, so a group is filled before the next one. */
    private static final int GROUP_SIZE = 100;

    private final ApiClient client;
    private final KubeObject node;
    private final int group;
    private final Clock clock;
    private final Log log;
    private @Nullable KubeObject lease;

    Heartbeat(ApiClient client, KubeObject node, int index, Clock clock, Log log) {
        this.client = client;
        this.node = node;
        this.group = index / GROUP_SIZE % GROUPS;
        this.clock = clock;
        this.log = log;
    }

    /** The time until this node's next beat. */
    Duration untilNext() {
        return Rhythm.untilNext(PERIOD, PERIOD.dividedBy(GROUPS).multipliedBy(group));
    }

    /** Renews the Lease once. After a failure, the next beat tries again. */
    void beat() {
        try {
            KubeObject current = lease;
            if (current == null) {
                current =
                        client.find(Resource.LEASES, Lease.NODE_NAMESPACE, node.name())
                                .orElse(null);
            }
            lease =
                    current == null
                            ? client.create(Resource.LEASES, Lease.NODE_NAMESPACE, fresh())
                            : client.update(Resource.LEASES, renewed(current));
        } catch (ApiException e) {
            lease = null;
            log.debug("Failed to update lease", "node", node.name(), "err", e.getMessage());
        }
    }

    private ObjectNode fresh() {
        ObjectNode metadata = Json.of("name", node.name(), "namespace", Lease.NODE_NAMESPACE);
        metadata.withArrayProperty("ownerReferences")
                .add(
                        Json.of(
                                "apiVersion",
                                "v1",
                                "kind",
                                "Node",
                                "name",
                                node.name(),
                                "uid",
                                node.uid()));
        return Json.of(
                "metadata",
                metadata,
                "spec",
                Json.of(
                        "holderIdentity", node.name(),
                        "leaseDurationSeconds", LEASE_SECONDS,
                        "renewTime", KubeObject.microTime(clock.instant())));
    }

    private ObjectNode renewed(KubeObject current) {
        ObjectNode tree = current.copy();
        tree.withObjectProperty("spec")
                .put("holderIdentity", node.name())
                .put("leaseDurationSeconds", LEASE_SECONDS)
                .put("renewTime", KubeObject.microTime(clock.instant()));
        return tree;
    }
}
