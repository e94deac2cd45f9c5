package io.jarnetes.kubemodel.objects.workloads;

import io.jarnetes.kubemodel.KubeObject;
import tools.jackson.databind.JsonNode;

/** A Deployment. */
public final class Deployment extends RevisionedWorkload {

    /** The value of spec.progressDeadlineSeconds that stands for no deadline. */
    private static final int NO_DEADLINE = Integer.MAX_VALUE;

    public Deployment(KubeObject object) {
        super(object);
    }

    public int replicas() {
        return replicasOf(this);
    }

    /** Whether old pods are replaced bit by bit instead of all at once. */
    public boolean rolling() {
        return !text("spec", "strategy", "type").equals("Recreate");
    }

    /** How many pods more than usual a rollout may run; a number or a percentage. */
    public JsonNode maxSurge() {
        return at("spec", "strategy", "rollingUpdate", "maxSurge");
    }

    /** How many pods a rollout may take away at a time; a number or a percentage. */
    public JsonNode maxUnavailable() {
        return at("spec", "strategy", "rollingUpdate", "maxUnavailable");
    }

    public boolean paused() {
        return flag("spec", "paused");
    }

    /** Whether old ReplicaSets are deleted at all. */
    public boolean limitsHistory() {
        return present("spec", "revisionHistoryLimit");
    }

    public boolean hasDeadline() {
        return progressDeadlineSeconds() != NO_DEADLINE;
    }

    /** After how many seconds without progress a rollout has failed. */
    public int progressDeadlineSeconds() {
        return number(NO_DEADLINE, "spec", "progressDeadlineSeconds");
    }

    /** How many pods its status counts. */
    public int currentReplicas() {
        return number(0, "status", "replicas");
    }

    /** How many of its pods have the current template. */
    public int updatedReplicas() {
        return number(0, "status", "updatedReplicas");
    }

    public int readyReplicas() {
        return number(0, "status", "readyReplicas");
    }

    public int availableReplicas() {
        return number(0, "status", "availableReplicas");
    }
}
