package io.jarnetes.kubemodel.objects.workloads;

import io.jarnetes.kubemodel.KubeObject;

/** A workload that keeps its old templates, so that it can go back to them. */
public abstract class RevisionedWorkload extends Workload {

    private static final int USUAL_HISTORY = 10;

    RevisionedWorkload(KubeObject object) {
        super(object);
    }

    /** How many old templates to keep. */
    public int revisionHistoryLimit() {
        return number(USUAL_HISTORY, "spec", "revisionHistoryLimit");
    }

    /** How often the name for a new revision was already taken by another template. */
    public int collisionCount() {
        return number(0, "status", "collisionCount");
    }
}
