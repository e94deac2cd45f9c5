package io.jarnetes.testing;

import java.util.ArrayList;
import java.util.List;

/**
 * The settings of a cluster. Tests with equal settings share one.
 *
 * @param members the number of etcd's members
 * @param nodes the number of simulated nodes, which are named from node-0 on
 * @param apiOnly whether only etcd and the API server run
 * @param checkPods whether the nodes check Pods as a kubelet does
 * @param load files or class path resources with Kubernetes objects, in order
 * @param flags additional flags of {@code jarnetes up}
 */
record ClusterSettings(
        int members,
        int nodes,
        boolean apiOnly,
        boolean checkPods,
        List<String> load,
        List<String> flags) {

    static final int MEMBERS = 1;
    static final int NODES = 2;

    ClusterSettings {
        load = List.copyOf(load);
        flags = List.copyOf(flags);
    }

    /** The arguments that start the cluster, to be added to the command for the jar. */
    List<String> command(String dataDir) {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                "up",
                                "--temporary",
                                "--ephemeral-ports",
                                "--data-dir=" + dataDir,
                                "--members=" + members));
        // Without this flag, `up` has the same default, or no nodes if only the API runs.
        if (nodes != NODES) {
            words.add("--nodes=" + nodes);
        }
        if (apiOnly) {
            words.add("--api-only");
        }
        words.add("--check-pods=" + checkPods);
        EmulatedVersion.of(this)
                .ifPresent(
                        version -> words.add("--kube-apiserver-arg=emulated-version=" + version));
        words.addAll(flags);
        return words;
    }
}
