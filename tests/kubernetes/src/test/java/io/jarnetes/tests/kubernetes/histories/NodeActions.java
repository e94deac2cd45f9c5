package io.jarnetes.tests.kubernetes.histories;

import static io.jarnetes.kubeclient.Resource.NODES;
import static io.jarnetes.tests.kubernetes.histories.Choices.join;

import io.jarnetes.tests.kubernetes.histories.Action.Request;
import java.util.List;

/** Nodes that come, go, fail, and get taints, labels and cordons. */
record NodeActions(Choices choose) {

    /** Their simulated kubelets run all the time, with or without a Node. */
    static final List<String> SIMULATED = List.of("node-0", "node-1", "node-2");

    /** It has no kubelet, so its Pods neither start nor end, and only the history reports on it. */
    private static final String BROKEN = "broken";

    Request create(String name) {
        String labels =
                join(
                        PodActions.HOST + ": " + name,
                        "jarnetes.io/simulated: 'true'",
                        choose.maybe(2, "disk: " + choose.of("ssd", "hdd")));
        return choose.create(
                NODES,
                name,
                "labels: {%s}".formatted(labels),
                "status: {capacity: {cpu: 3920m, memory: 7910Mi, pods: '110'}, %s}"
                        .formatted(ready("True")));
    }

    private static String ready(String status) {
        return "conditions: [{type: Ready, status: '%s'}]".formatted(status);
    }

    Request next() {
        String name = choose.racy() && choose.oneIn(3) ? BROKEN : choose.from(SIMULATED);
        // Upstream collects the Pods of a deleted node only after a minute.
        return choose.racy()
                ? choose.step(NODES, name, () -> create(name), () -> change(name))
                : change(name);
    }

    private Request change(String name) {
        String path = choose.path(NODES, name);
        if (name.equals(BROKEN) && choose.oneIn(2)) {
            return Request.patch(
                    path + "/status",
                    "{status: {%s}}".formatted(ready(choose.of("True", "False"))));
        }
        String taint =
                "[{key: dedicated, effect: %s}]".formatted(choose.of("NoSchedule", "NoExecute"));
        return switch (choose.upTo(2)) {
            case 0 -> choose.patchSpec(NODES, name, "unschedulable: " + choose.oneIn(2));
            case 1 -> choose.patchSpec(NODES, name, "taints: " + choose.of(taint, taint, "null"));
            default ->
                    Request.patch(
                            path,
                            "{metadata: {labels: {disk: %s}}}"
                                    .formatted(choose.of("ssd", "hdd", "null")));
        };
    }
}
