package io.jarnetes.launcher;

import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import java.nio.file.Path;

/** The configuration of a {@link ControlPlane}. */
public record UpOptions(ClusterSpec spec) {

    /** Three members of etcd, two simulated nodes, and free ports for everything. */
    public static UpOptions ephemeral(Path dataDir) {
        return new UpOptions(ClusterSpec.ephemeral(dataDir));
    }

    /** The same options with another number of etcd's members, usually 1, 3 or 5. */
    public UpOptions withMembers(int number) {
        return new UpOptions(spec.withMembers(number));
    }

    /** The same options with another number of simulated nodes. */
    public UpOptions withNodes(int number) {
        return new UpOptions(spec.withNodes(number));
    }

    /** The same options with nodes that check Pods, which is the default. */
    public UpOptions withCheckedPods() {
        return withCheckedPods(true);
    }

    /** With false, Pods become ready whatever they refer to or run. */
    public UpOptions withCheckedPods(boolean checks) {
        ComponentOptions components = spec.components();
        return new UpOptions(
                spec.withComponents(
                        new ComponentOptions(components.apiOnly(), components.args(), checks)));
    }

    /**
     * The same options for a control plane whose data can be lost. It is faster, and can be {@link
     * ControlPlane#reset}.
     */
    public UpOptions withTemporaryData() {
        return new UpOptions(spec.with(draft -> draft.temporary = true));
    }
}
