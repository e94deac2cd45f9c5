package io.jarnetes.kubemodel.objects.workloads;

import io.jarnetes.kubemodel.KubeObject;
import java.util.List;

/** A ReplicaSet, or a ReplicationController, which only differs in its selector. */
public final class ReplicaSet extends Workload {

    public ReplicaSet(KubeObject object) {
        super(object);
    }

    public static List<ReplicaSet> all(List<? extends KubeObject> objects) {
        return objects.stream().map(ReplicaSet::new).toList();
    }

    /** Whether it is a ReplicationController. */
    public boolean isController() {
        return kind().equals("ReplicationController");
    }

    /** How many pods it should have. */
    public int replicas() {
        return replicasOf(this);
    }

    /** How many pods its status counts. */
    public int currentReplicas() {
        return number(0, "status", "replicas");
    }

    public int readyReplicas() {
        return number(0, "status", "readyReplicas");
    }

    public int availableReplicas() {
        return number(0, "status", "availableReplicas");
    }

    /** Whether its status counts pods that are being deleted; older servers leave that out. */
    public boolean countsTerminating() {
        return present("status", "terminatingReplicas");
    }

    public int terminatingReplicas() {
        return number(0, "status", "terminatingReplicas");
    }
}
