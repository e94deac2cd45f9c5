package io.jarnetes.scheduler.plugins;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.NodeSelector;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.parts.PodResourceClaim;
import io.jarnetes.scheduler.framework.FilterPlugin;
import io.jarnetes.scheduler.framework.NodeInfo;
import io.jarnetes.scheduler.framework.PodInfo;
import io.jarnetes.scheduler.framework.Snapshot;
import io.jarnetes.scheduler.framework.Verdict;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Places one pod where the devices of its ResourceClaims are. It allocates none, so a claim without
 * devices fits no node.
 *
 * @param claims of that pod
 * @param classes the names of all DeviceClasses
 * @param anyDevices whether any ResourceSlice exists
 */
public record DynamicResources(List<KubeObject> claims, Set<String> classes, boolean anyDevices)
        implements FilterPlugin {

    public static final String NAME = "DynamicResources";
    public static final DynamicResources NO_CLAIMS =
            new DynamicResources(List.of(), Set.of(), false);

    private static final int MAX_CONSUMERS = 256;
    private static final Verdict ELSEWHERE =
            Verdict.unresolvable("resourceclaim not available on the node");
    private static final Verdict UNALLOCATED = Verdict.unresolvable("cannot allocate all claims");

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public @Nullable String refuse(PodInfo pod, Snapshot cluster) {
        for (KubeObject claim : claims) {
            if (claim.at("status", "reservedFor").size() >= MAX_CONSUMERS
                    && !PodResourceClaim.isReserved(claim, pod.pod())) {
                return "resourceclaim in use";
            }
        }
        for (KubeObject claim : unallocated()) {
            for (JsonNode request : requests(claim)) {
                String refusal = missingClass(request);
                if (refusal != null) {
                    return refusal;
                }
            }
        }
        return null;
    }

    private @Nullable String missingClass(JsonNode request) {
        boolean exact = request.has("exactly");
        for (JsonNode choice :
                exact ? List.of(request.path("exactly")) : Trees.items(request, "firstAvailable")) {
            String wanted = Trees.text(choice, "deviceClassName");
            if (!classes.contains(wanted)) {
                return "request %s%s: device class %s does not exist"
                        .formatted(
                                Trees.text(request, "name"),
                                exact ? "" : "/" + Trees.text(choice, "name"),
                                wanted);
            }
        }
        return null;
    }

    @Override
    public NodeFilter prepare(PodInfo pod, Snapshot cluster) {
        List<NodeSelector> places =
                claims.stream()
                        .map(claim -> claim.at("status", "allocation", "nodeSelector"))
                        .filter(JsonNode::isObject)
                        .map(NodeSelector::of)
                        .toList();
        Verdict otherwise = unallocated().isEmpty() ? Verdict.FITS : UNALLOCATED;
        return node -> reaches(node, places) ? otherwise : ELSEWHERE;
    }

    private static boolean reaches(NodeInfo node, List<NodeSelector> places) {
        return places.stream().allMatch(place -> place.matches(node.name(), node.labels()));
    }

    /** Ends the message if upstream's scheduler might have placed the pod; otherwise empty. */
    public String advice() {
        return unallocated().stream().anyMatch(claim -> anyDevices || requests(claim).isEmpty())
                ? " Jarnetes' scheduler allocates no devices: replace it with upstream's kube-scheduler (docs/guide/running.md)."
                : "";
    }

    private List<KubeObject> unallocated() {
        return claims.stream().filter(claim -> !claim.present("status", "allocation")).toList();
    }

    private static JsonNode requests(KubeObject claim) {
        return claim.at("spec", "devices", "requests");
    }
}
