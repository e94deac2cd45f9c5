package io.jarnetes.kubemodel.objects.access;

import io.jarnetes.kubemodel.KubeObject;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** A ClusterRole. */
public final class ClusterRole extends KubeObject {

    public ClusterRole(KubeObject object) {
        super(object);
    }

    public static List<ClusterRole> all(List<? extends KubeObject> objects) {
        return objects.stream().map(ClusterRole::new).toList();
    }

    /** Whether its rules are collected from other roles. */
    public boolean aggregated() {
        return present("aggregationRule");
    }

    /** The selectors of the roles whose rules an aggregated role collects. */
    public JsonNode clusterRoleSelectors() {
        return at("aggregationRule", "clusterRoleSelectors");
    }

    public JsonNode rules() {
        return at("rules");
    }
}
