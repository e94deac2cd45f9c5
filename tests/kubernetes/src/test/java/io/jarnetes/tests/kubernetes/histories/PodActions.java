package io.jarnetes.tests.kubernetes.histories;

import static io.jarnetes.kubeclient.Resource.PODS;
import static io.jarnetes.tests.kubernetes.histories.Choices.join;

import io.jarnetes.tests.kubernetes.histories.Action.Request;

/** Bare Pods, whose names and labels collide with those of workloads, and the specs of all Pods. */
record PodActions(Choices choose) {

    static final String HOST = "kubernetes.io/hostname";

    Request next() {
        String name = choose.of("web-0", "web-1", "db-0", "solo", "anchor");
        // The Pod may be a StatefulSet's, so it isn't always created first.
        if (choose.oneIn(5)) {
            return change(name);
        }
        return choose.step(PODS, name, () -> create(name), () -> change(name));
    }

    private Request create(String name) {
        // Only in a racy history do its labels match a workload's selector.
        String labels = choose.racy() ? "app: " + choose.of("web", "db", "none") : "app: web";
        String metadata =
                join(
                        "labels: {%s}".formatted(join(labels, "pod: " + name)),
                        choose.maybe(6, "finalizers: [example.com/hold]"));
        String placement =
                choose.racy()
                        ? join(anywhere(), choose.maybe(4, "nodeName: " + node()))
                        : "nodeSelector: {%s}"
                                .formatted(
                                        join(HOST + ": " + node(), choose.maybe(4, "disk: ssd")));
        String spec =
                join(
                        "containers: [%s]".formatted(container("app:1")),
                        placement,
                        // Only one Pod has this label, and it stays, so affinity causes no race.
                        choose.racy()
                                ? ""
                                : choose.maybe(3, affinity("podAffinity", "pod: anchor")),
                        placement.contains("nodeName")
                                ? ""
                                : choose.maybe(8, "schedulingGates: [{name: example.com/gate}]"),
                        choose.maybe(3, "tolerations: [%s]".formatted(toleration())),
                        choose.maybe(8, "serviceAccountName: robot"),
                        choose.maybe(2, volumes()));
        return choose.create(PODS, name, metadata, "spec: {%s}".formatted(spec));
    }

    private String toleration() {
        return "{%s}"
                .formatted(
                        join(
                                "key: dedicated, operator: Exists",
                                choose.maybeRacy(2, "effect: NoExecute, tolerationSeconds: 30")));
    }

    private Request change(String name) {
        String path = choose.path(PODS, name);
        return switch (choose.upTo(choose.racy() ? 7 : 4)) {
            case 0 -> choose.removeFinalizers(PODS, name);
            case 1 -> choose.patchSpec(PODS, name, "schedulingGates: null");
            case 2 -> Request.patch(path, "{metadata: {labels: {app: none}}}");
            case 3 ->
                    Request.create(
                            path + "/eviction",
                            "{apiVersion: policy/v1, kind: Eviction, metadata: {name: %s}}"
                                    .formatted(name));
            case 4 -> Request.delete(path);
            case 5 -> Request.patch(path, "{metadata: {labels: {app: %s}}}".formatted(app()));
            case 6 -> new Request("DELETE", path, "{gracePeriodSeconds: 0}");
            default ->
                    Request.delete(PODS.path(choose.namespace()) + "?labelSelector=app%3D" + app());
        };
    }

    String app() {
        return choose.of("web", "db");
    }

    private String node() {
        return choose.from(NodeActions.SIMULATED);
    }

    String container(String image) {
        String cpu = choose.racy() ? choose.of("100m", "100m", "1500m", "3") : "10m";
        return "{%s}"
                .formatted(
                        join(
                                "name: main, image: '%s'".formatted(image),
                                "resources: {requests: {cpu: '%s'}}".formatted(cpu),
                                choose.maybeRacy(
                                        10, "ports: [{containerPort: 80, hostPort: 80}]")));
    }

    /**
     * The placement of a Pod that may go to any node. Without races, nothing must depend on the
     * scheduler's choice, so it tolerates every taint.
     */
    String anywhere() {
        if (!choose.racy()) {
            return "tolerations: [{operator: Exists}]";
        }
        String kind = choose.of("podAffinity", "podAntiAffinity");
        return join(
                choose.maybe(3, "priorityClassName: " + choose.of("low", "high")),
                choose.maybe(5, "nodeSelector: {disk: ssd}"),
                choose.maybe(3, affinity(kind, "app: " + app())),
                choose.maybe(
                        6,
                        """
                        topologySpreadConstraints: [{maxSkew: 1, topologyKey: %s,
                          whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: %s}}}]\
                        """
                                .formatted(topology(), app())));
    }

    private String affinity(String kind, String label) {
        return """
        affinity: {%s: {requiredDuringSchedulingIgnoredDuringExecution:
          [{topologyKey: %s, labelSelector: {matchLabels: {%s}}}]}}\
        """
                .formatted(kind, topology(), label);
    }

    private String topology() {
        return choose.racy() ? choose.of(HOST, "disk") : HOST;
    }

    String volumes() {
        VolumeActions volumes = new VolumeActions(choose);
        String source =
                choose.oneIn(5)
                        ? "ephemeral: {volumeClaimTemplate: {spec: {%s}}}"
                                .formatted(volumes.templateSpec())
                        : "persistentVolumeClaim: {claimName: %s}".formatted(volumes.claim());
        return "volumes: [{name: files, %s}]".formatted(source);
    }
}
