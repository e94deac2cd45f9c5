package io.jarnetes.node;

import io.jarnetes.kubeclient.component.ComponentFlags;
import io.jarnetes.net.kubeconfig.KubeConfig;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The nodes to simulate.
 *
 * @param nodes each with its name and credentials
 * @param kubeletVersion the kubelet version that they report, such as {@code v1.37.3}
 * @param volumes credentials of an administrator, to simulate volumes too; null for none
 * @param logs where the nodes serve logs; port 0 for a free one
 * @param tainted whether they register with a taint that keeps Pods away
 */
public record SimulatedNodesConfig(
        List<SimulatedNode> nodes,
        String kubeletVersion,
        @Nullable KubeConfig volumes,
        InetSocketAddress logs,
        boolean tainted,
        Simulation simulation) {

    /** The version that nodes report by default. */
    public static final String KUBELET_VERSION = ComponentFlags.VERSION;

    static final String LOOPBACK = "127.0.0.1";

    public SimulatedNodesConfig {
        nodes = List.copyOf(nodes);
    }

    /** Nodes without a taint, which serve logs on a free port of loopback. */
    public SimulatedNodesConfig(
            List<SimulatedNode> nodes,
            String kubeletVersion,
            @Nullable KubeConfig volumes,
            Simulation simulation) {
        this(nodes, kubeletVersion, volumes, new InetSocketAddress(LOOPBACK, 0), false, simulation);
    }

    /**
     * One node.
     *
     * @param name such as {@code node-0}
     * @param index determines its addresses: pods get 10.200.index.x, the node itself 192.168.49.x
     * @param kubeconfig the apiserver, and credentials of {@code system:node:<name>}
     * @param controlPlane null unless the node has static Pods
     */
    public record SimulatedNode(
            String name,
            int index,
            KubeConfig kubeconfig,
            @Nullable ControlPlaneNode controlPlane) {

        public SimulatedNode(String name, int index, KubeConfig kubeconfig) {
            this(name, index, kubeconfig, null);
        }
    }
}
