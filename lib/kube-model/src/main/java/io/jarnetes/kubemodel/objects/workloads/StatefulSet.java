package io.jarnetes.kubemodel.objects.workloads;

import io.jarnetes.kubemodel.IntOrPercent;
import io.jarnetes.kubemodel.KubeObject;
import tools.jackson.databind.JsonNode;

/** A StatefulSet. */
public final class StatefulSet extends RevisionedWorkload {

    public StatefulSet(KubeObject object) {
        super(object);
    }

    public int replicas() {
        return replicasOf(this);
    }

    public int firstOrdinal() {
        return number(0, "spec", "ordinals", "start");
    }

    /** Whether pods are started and stopped one after the other. */
    public boolean ordered() {
        return !text("spec", "podManagementPolicy").equals("Parallel");
    }

    /** Whether pods of an old template are replaced without being deleted by hand. */
    public boolean rolling() {
        return !text("spec", "updateStrategy", "type").equals("OnDelete");
    }

    /**
     * Whether it asks for a rolling update without settings, so that no partition was defaulted.
     */
    public boolean lacksPartition() {
        return text("spec", "updateStrategy", "type").equals("RollingUpdate")
                && !present("spec", "updateStrategy", "rollingUpdate");
    }

    /** Pods with lower ordinals keep the old template. */
    public int partition() {
        return number(0, "spec", "updateStrategy", "rollingUpdate", "partition");
    }

    /** How many pods may be unavailable during an update; at least one. */
    public int maxUnavailable() {
        JsonNode limit = at("spec", "updateStrategy", "rollingUpdate", "maxUnavailable");
        return Math.max(1, IntOrPercent.roundedDown(limit, replicas(), 1));
    }

    public JsonNode volumeClaimTemplates() {
        return at("spec", "volumeClaimTemplates");
    }

    public String serviceName() {
        return text("spec", "serviceName");
    }

    /** The labels that its selector requires, which its claims get too. */
    public JsonNode selectorLabels() {
        return at("spec", "selector", "matchLabels");
    }

    /** Whether scaling down deletes the claims of the pods that go. */
    public boolean deletesClaimsWhenScaled() {
        return text("spec", "persistentVolumeClaimRetentionPolicy", "whenScaled").equals("Delete");
    }

    /** Whether deleting the set deletes the claims of its pods. */
    public boolean deletesClaimsWhenDeleted() {
        return text("spec", "persistentVolumeClaimRetentionPolicy", "whenDeleted").equals("Delete");
    }

    /** The name of the revision that pods had before an update. */
    public String currentRevision() {
        return text("status", "currentRevision");
    }

    /** The name of the revision of the template that its status is about. */
    public String updateRevision() {
        return text("status", "updateRevision");
    }

    /** How many pods have the {@link #currentRevision}. */
    public int currentReplicas() {
        return number(0, "status", "currentReplicas");
    }
}
