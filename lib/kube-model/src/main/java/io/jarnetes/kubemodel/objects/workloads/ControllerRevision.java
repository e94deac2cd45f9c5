package io.jarnetes.kubemodel.objects.workloads;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;

/** An old template of a StatefulSet or DaemonSet. */
public final class ControllerRevision extends KubeObject {

    public ControllerRevision(KubeObject object) {
        super(object);
    }

    /** Its place in the history; newer revisions have higher numbers. */
    public long revision() {
        return Trees.number(tree(), 0, "revision");
    }

    /** The part of the owner that a rollback restores. */
    public JsonNode data() {
        return at("data");
    }
}
