package io.jarnetes.status;

import io.jarnetes.apiserver.server.capacity.Shortage;
import io.jarnetes.kubemodel.Taint;
import io.jarnetes.kubemodel.simulated.RequiredObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What the API server answers. A list is empty if it can't be read. */
public interface ApiFacts {
    /**
     * @param undecodable false if the value can't be decrypted
     */
    record Unreadable(String key, boolean undecodable, String detail) {}

    /**
     * @param frozen whether an annotation keeps a start from restoring it
     */
    record DamagedRole(String kind, String name, boolean missing, boolean frozen) {}

    /**
     * @param service as NAMESPACE/NAME
     */
    record DeadApi(String name, String service, Webhook.Obstacle obstacle, String message) {}

    record NodeState(boolean ready, boolean cordoned, boolean controlPlane, List<Taint> taints) {
        private static final String MANAGED =
                "node\\.kubernetes\\.io/(not-ready|unreachable|unschedulable)";

        /** What keeps Pods off it, except the taints that the node controller manages. */
        public List<Taint> obstacles() {
            return Stream.concat(
                            cordoned ? Stream.of(Backend.CORDON) : Stream.<Taint>empty(),
                            taints.stream()
                                    .filter(each -> each.hard() && !each.key().matches(MANAGED)))
                    .toList();
        }
    }

    /**
     * A deleted namespace that waits for something other than its Pods' grace periods.
     *
     * @param reason the namespace's own condition, or its finalizers
     */
    record HeldNamespace(String name, long seconds, String reason) {}

    record Holder(String identity, int durationSeconds) {}

    /** The API server's 401 or 403 for a component's own credentials. */
    record Rejection(Path kubeconfig, int code, String text) {}

    /**
     * The dry runs that have failed.
     *
     * @param updates the components' other writes, which are tried only beside the plain Pod
     * @param podSelector the node selector that admission gives a new Pod
     */
    record DryRuns(List<Trial> creations, List<Trial> updates, Map<String, String> podSelector) {}

    /** Whether it answers a request that needs etcd, even with an error. */
    boolean answers();

    boolean readsSecrets();

    List<Unreadable> unreadable();

    List<DamagedRole> damagedRoles();

    /** Other default roles that are gone but still bound, each as its kind and name. */
    List<String> missingRoles();

    List<HeldNamespace> heldNamespaces();

    /** Empty while it has memory for new objects. */
    Optional<Shortage> memoryShortage();

    List<DeadApi> deadApis();

    Map<String, NodeState> nodes();

    List<String> nodesWith(Map<String, String> labels);

    /** The simulated nodes whose Node is missing or isn't Ready. */
    List<String> unreadyNodes();

    /** The scheduler's messages on some Pending Pods. */
    List<String> pendingReasons();

    /** Empty if the component's Lease is ours or free. */
    Optional<Holder> otherHolder(String component);

    /** Whether the component takes part in a leader election. */
    boolean needsLease(String component);

    Optional<Rejection> rejection(String component);

    List<Webhook> webhooks();

    /** Whether only simulated Pods can be behind an admission webhook's Service. */
    boolean isSimulated(String service);

    /** Those of the CRDs that serve or have stored more than one version. */
    List<Webhook> conversionWebhooks();

    /**
     * @param service one without ready endpoints, as NAMESPACE/NAME
     */
    Backend backend(String service);

    /** What the Pod of a backend in the state {@code LACKS_OBJECTS} waits for. */
    List<RequiredObject> missingObjects(String service);

    /** Whether its deletion would cascade; true if that is unknown. This lists all resources. */
    boolean ownsObjects(ObjectName object);

    /**
     * @param restricted whether the Pod satisfies strict rules, or is a plain one
     */
    DryRuns dryRuns(boolean restricted);
}
