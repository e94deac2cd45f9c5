package io.jarnetes.controllermanager.endpoints;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.OwnerReference;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.networking.EndpointSlice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Distributes endpoints over the EndpointSlices of one owner, without I/O. An endpoint stays in its
 * slice: every node watches the slices, and would miss one that is on its way to another slice.
 */
final class SlicePlan {

    static final String SERVICE_NAME = "kubernetes.io/service-name";
    static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";

    /** What the endpoints of a slice have in common. */
    record Group(String family, Set<Backends.Port> ports) {

        static Group of(EndpointSlice slice) {
            return new Group(slice.addressType(), Backends.Port.all(slice.ports()));
        }
    }

    /** The slices to write. */
    record Changes(List<ObjectNode> create, List<ObjectNode> update, List<EndpointSlice> delete) {}

    /** The future content of a slice, which is new if {@code old} is null. */
    private record Draft(@Nullable EndpointSlice old, Group group, List<JsonNode> endpoints) {

        boolean unchanged() {
            return old != null && endpoints.equals(old.endpoints());
        }
    }

    private final KubeObject owner;
    private final OwnerReference reference;
    private final int most;
    private final Consumer<ObjectNode> describe;

    /**
     * @param most the most endpoints in a slice
     * @param describe sets the labels and annotations in a slice's metadata
     */
    SlicePlan(Resource resource, KubeObject owner, int most, Consumer<ObjectNode> describe) {
        this.owner = owner;
        this.reference = resource.controllerReference(owner);
        this.most = most;
        this.describe = describe;
    }

    /**
     * @param wanted a group without endpoints gets one empty slice
     * @param existing the slices with the owner's name and the manager's label
     */
    Changes changes(Map<Group, List<ObjectNode>> wanted, List<EndpointSlice> existing) {
        Changes changes = new Changes(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        List<EndpointSlice> spare = new ArrayList<>();
        for (EndpointSlice slice : existing) {
            if (slice.controlledBy(owner.uid())) {
                spare.add(slice);
            } else if (!owner.deleting()) {
                // The garbage collector may take an earlier owner's slice at any time, so we
                // replace it. But an owner that is being deleted may have orphaned its slices.
                changes.delete.add(slice);
            }
        }
        List<Draft> drafts = new ArrayList<>();
        wanted.forEach((group, endpoints) -> drafts.addAll(pack(group, endpoints, spare)));
        for (Draft draft : drafts) {
            EndpointSlice old = draft.old != null ? draft.old : recycle(spare, draft.group.family);
            ObjectNode tree = tree(draft, old);
            if (old != null && differs(tree, draft, old)) {
                changes.update.add(tree);
            } else if (old == null && !owner.deleting()) {
                changes.create.add(tree);
            }
        }
        changes.delete.addAll(spare);
        return changes;
    }

    /** Removes the slices that it keeps from {@code spare}. */
    private List<Draft> pack(Group group, List<ObjectNode> endpoints, List<EndpointSlice> spare) {
        SequencedMap<String, JsonNode> left = new LinkedHashMap<>();
        endpoints.forEach(endpoint -> left.put(identity(endpoint), endpoint));
        List<Draft> drafts = new ArrayList<>();
        for (EndpointSlice slice : List.copyOf(spare)) {
            if (!Group.of(slice).equals(group)) {
                continue;
            }
            List<JsonNode> kept = new ArrayList<>();
            for (JsonNode there : slice.endpoints()) {
                Optional.ofNullable(left.remove(identity(there))).ifPresent(kept::add);
            }
            if (!kept.isEmpty() || endpoints.isEmpty() && drafts.isEmpty()) {
                spare.remove(slice);
                drafts.add(new Draft(slice, group, kept));
            }
        }
        // Slices that are written anyway come first. Another one only takes all that are left.
        drafts.stream().filter(draft -> !draft.unchanged()).forEach(draft -> fill(draft, left));
        while (!left.isEmpty() || drafts.isEmpty()) {
            Draft draft =
                    drafts.stream()
                            .filter(each -> each.endpoints.size() + left.size() <= most)
                            .findFirst()
                            .orElse(null);
            if (draft == null) {
                draft = new Draft(null, group, new ArrayList<>());
                drafts.add(draft);
            }
            fill(draft, left);
        }
        return drafts;
    }

    private void fill(Draft draft, SequencedMap<String, JsonNode> left) {
        while (!left.isEmpty() && draft.endpoints.size() < most) {
            draft.endpoints.add(left.pollFirstEntry().getValue());
        }
    }

    /** Pods on the host's network share an address. */
    private static String identity(JsonNode endpoint) {
        return Trees.texts(endpoint, "addresses")
                + Trees.text(endpoint, "hostname")
                + "/"
                + Trees.text(endpoint, "targetRef", "name");
    }

    /** One update instead of a deletion and a creation. A slice's family can't change. */
    private static @Nullable EndpointSlice recycle(List<EndpointSlice> spare, String family) {
        EndpointSlice found =
                spare.stream()
                        .filter(slice -> slice.addressType().equals(family))
                        .findFirst()
                        .orElse(null);
        spare.remove(found);
        return found;
    }

    private ObjectNode tree(Draft draft, @Nullable EndpointSlice old) {
        ObjectNode tree = old != null ? old.copy() : fresh(draft.group.family);
        tree.putArray("endpoints").addAll(draft.endpoints);
        tree.putNull("ports");
        for (Backends.Port port : draft.group.ports.stream().sorted(PortOrder.OF_SLICES).toList()) {
            tree.withArrayProperty("ports").add(port.tree().put("name", port.name()));
        }
        describe.accept(tree.withObjectProperty("metadata"));
        return tree;
    }

    private ObjectNode fresh(String family) {
        ObjectNode metadata =
                Json.of(
                        "generateName", owner.name() + "-",
                        "namespace", owner.namespace(),
                        "ownerReferences", List.of(reference.tree()));
        return Json.of("addressType", family, "metadata", metadata);
    }

    private static boolean differs(ObjectNode tree, Draft draft, EndpointSlice old) {
        KubeObject next = KubeObject.of(tree);
        return !draft.unchanged()
                || !next.labels().equals(old.labels())
                || !withoutTrigger(next).equals(withoutTrigger(old));
    }

    /** A new trigger time alone isn't worth a write. */
    private static Map<String, String> withoutTrigger(KubeObject slice) {
        Map<String, String> annotations = new HashMap<>(slice.annotations());
        annotations.remove(Backends.TRIGGER_TIME);
        return annotations;
    }
}
