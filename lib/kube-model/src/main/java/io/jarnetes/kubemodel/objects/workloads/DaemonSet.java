package io.jarnetes.kubemodel.objects.workloads;

import io.jarnetes.kubemodel.KubeObject;
import tools.jackson.databind.JsonNode;

/** A DaemonSet. */
public final class DaemonSet extends RevisionedWorkload {

    public DaemonSet(KubeObject object) {
        super(object);
    }

    /** Whether pods of an old template are replaced without being deleted by hand. */
    public boolean rolling() {
        return !text("spec", "updateStrategy", "type").equals("OnDelete");
    }

    /** How many pods more than usual an update may run; a number or a percentage. */
    public JsonNode maxSurge() {
        return at("spec", "updateStrategy", "rollingUpdate", "maxSurge");
    }

    /** How many pods an update may take away at a time; a number or a percentage. */
    public JsonNode maxUnavailable() {
        return at("spec", "updateStrategy", "rollingUpdate", "maxUnavailable");
    }
}
