package io.jarnetes.apiserver.server.nodes;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The flags {@code --kubelet-*}, {@code --simulated-nodes}, {@code --skip-simulated-webhooks} and
 * {@code --missing-addons}.
 *
 * @param authority of kubelets' certificates; null accepts any certificate, as upstream does
 * @param addressTypes the kinds of a Node's addresses, best first
 * @param port for Nodes that announce none
 * @param timeout for dialling and the TLS handshake; zero for no limit
 */
public record KubeletConfig(
        @Nullable Path certificate,
        @Nullable Path key,
        @Nullable Path authority,
        List<String> addressTypes,
        int port,
        Duration timeout,
        Set<String> simulatedNodes,
        boolean skipSimulatedWebhooks,
        Set<String> missingAddons) {

    /** Upstream's default. */
    public static final List<String> ADDRESS_TYPES =
            List.of("Hostname", "InternalDNS", "InternalIP", "ExternalDNS", "ExternalIP");

    private static final String CONTROL_PLANE = "controlplane";

    /** Whether the components have mirror Pods, as with {@code up --static-pods}. */
    public boolean hasStaticPods() {
        return simulatedNodes.contains(CONTROL_PLANE);
    }

    /** Whether this is the node of the components' mirror Pods. */
    public boolean isControlPlane(String node) {
        return hasStaticPods() && node.equals(CONTROL_PLANE);
    }

    /** Whether users' Pods are simulated. The control plane's node doesn't take those. */
    public boolean simulatesWorkloads() {
        return simulatedNodes.size() > (hasStaticPods() ? 1 : 0);
    }
}
