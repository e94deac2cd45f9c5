package io.jarnetes.apiserver.server.registry.validation;

import java.util.Map;

/** Labels of nodes that are deprecated. */
public final class NodeLabels {

    private record Renamed(String since, String name) {}

    private static final Map<String, Renamed> BETA =
            Map.of(
                    "beta.kubernetes.io/arch",
                    new Renamed("v1.14", "kubernetes.io/arch"),
                    "beta.kubernetes.io/os",
                    new Renamed("v1.14", "kubernetes.io/os"),
                    "failure-domain.beta.kubernetes.io/region",
                    new Renamed("v1.17", "topology.kubernetes.io/region"),
                    "failure-domain.beta.kubernetes.io/zone",
                    new Renamed("v1.17", "topology.kubernetes.io/zone"),
                    "beta.kubernetes.io/instance-type",
                    new Renamed("v1.17", "node.kubernetes.io/instance-type"));

    private static final Map<String, String> OTHERS =
            Map.of(
                    "app.kubernetes.io/created-by",
                    "deprecated since v1.9",
                    "scheduler.alpha.kubernetes.io/preferAvoidPods",
                    "deprecated since v1.22; use Taints and Tolerations instead",
                    "node-role.kubernetes.io/master",
                    "use \"node-role.kubernetes.io/control-plane\" instead");

    private NodeLabels() {}

    /** The deprecation message for a label; empty if it isn't deprecated. */
    public static String deprecation(String label) {
        Renamed renamed = BETA.get(label);
        return renamed == null
                ? OTHERS.getOrDefault(label, "")
                : "deprecated since " + renamed.since + "; use \"" + renamed.name + "\" instead";
    }

    /** Warns of a field whose text is a deprecated label. */
    public static void warn(Field label) {
        String message = deprecation(label.text());
        if (!message.isEmpty()) {
            label.warn(label.text() + " is " + message);
        }
    }

    /** The name that has replaced a beta label; any other label keeps its own. */
    public static String stableName(String label) {
        Renamed renamed = BETA.get(label);
        return renamed == null ? label : renamed.name;
    }
}
