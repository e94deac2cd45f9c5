package io.jarnetes.tests.kubernetes.faults;

import io.jarnetes.kubeclient.Resource;

/** The ConfigMaps of one history. Their names begin with its ID, and they have it as a label. */
record Keys(String id) {
    static final String NAMESPACE = "default";
    static final String LABEL = "history";

    String name(String suffix) {
        return id + "-" + suffix;
    }

    /** The path and query that list or watch all of them. */
    String all() {
        return Resource.CONFIG_MAPS.path(NAMESPACE) + "?labelSelector=" + LABEL + "%3D" + id;
    }

    String etcdPrefix() {
        return "/registry/configmaps/" + NAMESPACE + "/" + name("");
    }
}
