package io.jarnetes.node;

import io.jarnetes.kubeclient.component.ComponentFlags;
import io.jarnetes.net.kubeconfig.KubeConfig;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The nodes to simulate.
 *
 * @param nodes each with its name and credentials
 * @param kubeletVersion the kubelet version that they report, such as {@code v1.36.2}
 * @param volumes credentials of an administrator, to simulate volumes too; null for none
 */
public record SimulatedNodesConfig(
        List<SimulatedNode> nodes, String kubeletVersion, @Nullable KubeConfig volumes) {

    /** The version that nodes report by default. */
    public static final String KUBELET_VERSION = ComponentFlags.VERSION;

    public SimulatedNodesConfig {
        nodes = List.copyOf(nodes);
    }

    /**
     * One node.
     *
     * @param name such as {@code node-0}
     * @param index determines its addresses: pods get 10.200.index.x, the node itself 192.168.49.x
     * @param kubeconfig the apiserver, and credentials of {@code system:node:<name>}
     */
    public record SimulatedNode(String name, int index, KubeConfig kubeconfig) {}
}
