package io.jarnetes.kubemodel.objects;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Toleration;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.parts.Container;
import io.jarnetes.kubemodel.parts.ContainerStatus;
import io.jarnetes.kubemodel.parts.PodAffinityTerm;
import io.jarnetes.kubemodel.parts.PodResourceClaim;
import io.jarnetes.kubemodel.parts.PodVolume;
import io.jarnetes.kubemodel.parts.PreferredNodes;
import io.jarnetes.kubemodel.parts.TopologySpreadConstraint;
import io.jarnetes.kubemodel.parts.WeightedPodAffinityTerm;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A pod, with the questions that controllers ask about it, answered as upstream answers them. */
public final class Pod extends KubeObject {

    public static final String MIRROR = "kubernetes.io/config.mirror";

    public Pod(KubeObject object) {
        super(object);
    }

    public static List<Pod> all(List<? extends KubeObject> objects) {
        return objects.stream().map(Pod::new).toList();
    }

    /** The node that it runs on; empty while it has none. */
    public String nodeName() {
        return text("spec", "nodeName");
    }

    public boolean bound() {
        return !nodeName().isEmpty();
    }

    public List<Container> containers() {
        return Trees.all(at("spec", "containers"), Container::new);
    }

    public List<Container> initContainers() {
        return Trees.all(at("spec", "initContainers"), Container::new);
    }

    /** Containers that were added to the running pod for debugging. */
    public List<Container> ephemeralContainers() {
        return Trees.all(at("spec", "ephemeralContainers"), Container::new);
    }

    public List<PodVolume> volumes() {
        return Trees.all(at("spec", "volumes"), PodVolume::new);
    }

    /** The keys of the claims that it mounts, including those of its ephemeral volumes. */
    public List<String> claimKeys() {
        List<String> keys = new ArrayList<>();
        for (PodVolume volume : volumes()) {
            String claim = volume.claimName(this);
            if (!claim.isEmpty()) {
                keys.add(key(namespace(), claim));
            }
        }
        return keys;
    }

    public List<PodResourceClaim> resourceClaims() {
        return Trees.all(at("spec", "resourceClaims"), each -> new PodResourceClaim(this, each));
    }

    public List<Toleration> tolerations() {
        return Toleration.allOf(tolerationTrees());
    }

    public JsonNode tolerationTrees() {
        return at("spec", "tolerations");
    }

    /** Limits and requests of the pod as a whole. */
    public JsonNode resources() {
        return at("spec", "resources");
    }

    /** Requests of the pod as a whole, by resource. */
    public JsonNode requests() {
        return at("spec", "resources", "requests");
    }

    /** What its runtime needs beside the containers, by resource. */
    public JsonNode overhead() {
        return at("spec", "overhead");
    }

    public String hostname() {
        return text("spec", "hostname");
    }

    public String subdomain() {
        return text("spec", "subdomain");
    }

    public int priority() {
        return number(0, "spec", "priority");
    }

    /** Whether pods of lower priority may be evicted to make room for it. */
    public boolean preempts() {
        return !text("spec", "preemptionPolicy").equals("Never");
    }

    public String schedulerName() {
        return text("spec", "schedulerName");
    }

    /** Whether scheduling gates still hold it back. */
    public boolean gated() {
        return !at("spec", "schedulingGates").isEmpty();
    }

    /** The nodes that it prefers. */
    public List<PreferredNodes> preferredNodes() {
        return PreferredNodes.of(at("spec", "affinity", "nodeAffinity"));
    }

    /** Whether it has rules about which pods run near it. */
    public boolean hasPodAffinity() {
        return !at("spec", "affinity", "podAffinity").isEmpty()
                || !at("spec", "affinity", "podAntiAffinity").isEmpty();
    }

    /** Which pods must be near it. */
    public List<PodAffinityTerm> requiredNear() {
        return PodAffinityTerm.required(at("spec", "affinity", "podAffinity"));
    }

    /** Which pods must not be near it. */
    public List<PodAffinityTerm> requiredApart() {
        return PodAffinityTerm.required(at("spec", "affinity", "podAntiAffinity"));
    }

    /** Which pods should be near it. */
    public List<WeightedPodAffinityTerm> preferredNear() {
        return WeightedPodAffinityTerm.preferred(at("spec", "affinity", "podAffinity"));
    }

    /** Which pods should not be near it. */
    public List<WeightedPodAffinityTerm> preferredApart() {
        return WeightedPodAffinityTerm.preferred(at("spec", "affinity", "podAntiAffinity"));
    }

    public List<TopologySpreadConstraint> topologySpreadConstraints() {
        return Trees.all(at("spec", "topologySpreadConstraints"), TopologySpreadConstraint::new);
    }

    /** Whether it uses the address of its node. */
    public boolean hostNetwork() {
        return flag("spec", "hostNetwork");
    }

    /** Always, OnFailure or Never. */
    public String restartPolicy() {
        return text("spec", "restartPolicy");
    }

    /** Conditions that others set, and without which it does not count as ready. */
    public List<String> readinessGates() {
        return Trees.all(at("spec", "readinessGates"), gate -> Trees.text(gate, "conditionType"));
    }

    /** How many seconds it may run; null for no limit. */
    public @Nullable Long activeDeadlineSeconds() {
        return Trees.optional(tree(), "spec", "activeDeadlineSeconds");
    }

    /** The node where lower-priority pods are being evicted to make room for it; empty for none. */
    public String nominatedNodeName() {
        return text("status", "nominatedNodeName");
    }

    /** When its node accepted it. */
    public Optional<Instant> startTime() {
        return time(at("status", "startTime"));
    }

    public String phase() {
        return text("status", "phase");
    }

    public boolean pending() {
        return phase().equals("Pending");
    }

    public boolean running() {
        return phase().equals("Running");
    }

    public boolean succeeded() {
        return phase().equals("Succeeded");
    }

    public boolean failed() {
        return phase().equals("Failed");
    }

    /** Succeeded or Failed. */
    public boolean finished() {
        return succeeded() || failed();
    }

    /** Neither finished nor being deleted. */
    public boolean active() {
        return !finished() && !deleting();
    }

    /** Deleted, but not finished yet. */
    public boolean terminating() {
        return !finished() && deleting();
    }

    public boolean evicted() {
        return failed() && text("status", "reason").equals("Evicted");
    }

    public boolean ready() {
        return conditionTrue("Ready");
    }

    /** Since when the pod is ready; empty if it isn't. */
    public Optional<Instant> readySince() {
        return ready() ? readyChanged() : Optional.empty();
    }

    /** When it became ready, or ceased to be. */
    public Optional<Instant> readyChanged() {
        return time(condition("Ready").lastTransitionTime());
    }

    /** Whether it has been ready for at least {@code minReadySeconds}. */
    public boolean available(int minReadySeconds, Instant now) {
        if (!ready()) {
            return false;
        }
        return minReadySeconds == 0
                || readySince()
                        .map(since -> !since.plusSeconds(minReadySeconds).isAfter(now))
                        .orElse(false);
    }

    public String podIp() {
        return text("status", "podIP");
    }

    /** Its addresses, one for each IP family. */
    public List<String> podIps() {
        return Trees.all(at("status", "podIPs"), one -> Trees.text(one, "ip"));
    }

    public List<ContainerStatus> containerStatuses() {
        return Trees.all(at("status", "containerStatuses"), ContainerStatus::new);
    }

    public List<ContainerStatus> initContainerStatuses() {
        return Trees.all(at("status", "initContainerStatuses"), ContainerStatus::new);
    }

    /**
     * Whether the pod stands for one that a kubelet runs from a file. An empty annotation counts.
     */
    public static boolean isMirror(JsonNode pod) {
        return pod.path("metadata").path("annotations").has(MIRROR);
    }
}
