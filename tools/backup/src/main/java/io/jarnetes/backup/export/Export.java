package io.jarnetes.backup.export;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.backup.registry.Registry;
import io.jarnetes.backup.values.Ref;
import io.jarnetes.etcd.access.reader.ReadException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The objects of a request and those that they depend on, as manifests. */
public final class Export {
    /**
     * Every other way to write an object with kubectl, also {@code create} and the default field
     * manager, replaces the annotation in which {@code kubectl apply} keeps the user's manifest.
     * The user's next apply would then remove all fields that this manifest lacks.
     */
    public static final String APPLY =
            "kubectl apply --server-side --force-conflicts --field-manager=jarnetes";

    private static final int NAMES_IN_A_NOTE = 20;

    private final Notes notes = new Notes();
    private final Lookup lookup;
    private final Chosen chosen;
    private final Fate fate;
    private final Rescue rescue;
    private final Volumes volumes;
    private final Sleepers sleepers;
    private final Runnable checkStop;
    private final boolean named;
    private final Map<String, Item> needed = new TreeMap<>();
    private final Map<Item, Item> retained = new LinkedHashMap<>();
    private final long firstRevision;
    private final Map<String, Optional<CustomType>> types = new HashMap<>();

    /**
     * @param lateStatus a status that only its subresource accepts
     */
    record Document(
            Item item, ObjectNode stored, ObjectNode manifest, @Nullable JsonNode lateStatus) {}

    /**
     * @param checkStop is called before each object, and throws to end the export
     */
    public Export(Registry registry, Request request, Runnable checkStop) {
        this.checkStop = checkStop;
        lookup = new Lookup(registry);
        chosen = new Chosen(lookup, request, notes);
        fate = new Fate(lookup);
        rescue = new Rescue(lookup, fate, notes);
        volumes = new Volumes(lookup, fate, rescue, notes, request.folder());
        named = new Selection(lookup, request, chosen, notes).run() && request.deletedSince() == 0;
        new Cascade(lookup, chosen, fate, notes).follow(checkStop);
        new Webhooks(lookup, chosen, notes).name();
        chosen.seen().stream()
                .filter(Rescue::concerns)
                .filter(item -> chosen.items().containsKey(item.key()) || !chosen.isGenerated(item))
                .forEach(rescue::examine);
        firstRevision = chosen.items().values().stream().mapToLong(Item::revision).min().orElse(0);
        chosen.items().values().forEach(this::findNeeded);
        sleepers = new Sleepers(lookup, chosen.items().values());
        nameAwaited();
        if (lookup.isSalvaged()) {
            notes.add("objects of which no trace has survived can't be counted");
        }
    }

    private void nameAwaited() {
        for (Item item : awaited()) {
            notes.name("still being deleted, so they can come back only when they are gone", item);
            if (item.is(Item.CLAIMS)) {
                notes.add(
                        "a PVC stays while a Pod uses it; once its PV has the policy Retain, scale the workload to 0. With whenScaled: Delete, that deletes a StatefulSet's other PVCs too");
            }
        }
    }

    private void findNeeded(Item item) {
        lookup.containerKeys(item).forEach(this::need);
        ObjectNode claim = item.is(Item.CLAIMS) ? lookup.object(item) : null;
        Item volume = claim == null ? null : volumes.retained(claim);
        if (volume != null) {
            retained.put(item, volume);
            if (!volumes.mayBeErased(volume)) {
                need(volume.key());
            }
        }
    }

    private void need(String key) {
        try {
            if (!chosen.items().containsKey(key)) {
                needed.computeIfAbsent(key, _ -> lookup.intact(lookup.last(key)));
            }
        } catch (ReadException e) {
            // A user who may read only some keys can still export those.
            e.rethrowUnlessDenied();
        }
    }

    public boolean isEmpty() {
        return chosen.items().isEmpty();
    }

    public boolean hasSecrets() {
        return chosen.items().values().stream().anyMatch(item -> item.is("secrets"));
    }

    /** Whether it has a CRD and its objects. Pipelines rely on a stream for a named object. */
    public boolean needsFolder() {
        return !named
                && chosen.items().values().stream()
                        .filter(Item::isCustom)
                        .map(item -> lookup.key(Item.CRDS, "", item.place().type()))
                        .distinct()
                        .anyMatch(crd ->
                                chosen.items().containsKey(crd)
                                        || (!lookup.exists(crd)
                                                && lookup.pair(lookup.last(crd)) != null));
    }

    /** What the user should know; complete once the export is written. */
    public List<String> sentences() {
        return notes.lines(NAMES_IN_A_NOTE);
    }

    /** One problem for each wanted object that is missing, or isn't whole. */
    public List<String> failures() {
        return notes.failures();
    }

    Notes notes() {
        return notes;
    }

    Lookup lookup() {
        return lookup;
    }

    boolean isOneObject() {
        return named && chosen.items().size() == 1;
    }

    List<Item> items() {
        Map<Integer, List<Item>> ranks = new TreeMap<>();
        for (Item item : chosen.items().values()) {
            ranks.computeIfAbsent(Order.rank(item, lookup), _ -> new ArrayList<>()).add(item);
        }
        return ranks.values().stream().flatMap(List::stream).toList();
    }

    /** The namespaces, CRDs and PVs that the items need, and that aren't among them. */
    List<Item> needed() {
        return List.copyOf(needed.values());
    }

    /** The exported PVCs that get their PVs again, and those PVs. */
    Map<Item, Item> retained() {
        return retained;
    }

    Fate fate() {
        return fate;
    }

    Rescue rescue() {
        return rescue;
    }

    /** The objects that must be gone before the export is applied, or it would go with them. */
    List<Item> awaited() {
        return Stream.concat(chosen.items().values().stream(), needed.values().stream())
                .filter(item -> fate.isDoomed(item.key()) && !volumes.staysInUse(item))
                .toList();
    }

    /** The garbage collector removes the reference to one deleted owner while another is left. */
    List<JsonNode> ownerReferences(Document document) {
        Map<String, JsonNode> references = new LinkedHashMap<>();
        Item item = document.item();
        ObjectNode first =
                item.revision() > firstRevision ? lookup.object(item.at(firstRevision)) : null;
        if (first != null && Lookup.uid(first).equals(Lookup.uid(document.stored()))) {
            for (JsonNode reference : first.at("/metadata/ownerReferences")) {
                Item owner = chosen.items().get(lookup.ownerKey(item, reference));
                if (owner != null && owner.revision() < item.revision()) {
                    references.put(Ref.text(reference, "/uid"), reference);
                }
            }
        }
        for (JsonNode reference : document.stored().at("/metadata/ownerReferences")) {
            if (reference.path("controller").booleanValue(false)) {
                // It may have adopted the object, which can have only one controller.
                references.values().removeIf(each -> each.path("controller").booleanValue(false));
            }
            references.put(Ref.text(reference, "/uid"), reference);
        }
        return List.copyOf(references.values());
    }

    /** The manifest of a needed object; null if the store has none. */
    @Nullable Document neededDocument(Item item) {
        Item usable = lookup.pair(item) == null ? null : chosen.usable(item);
        if (usable != null) {
            return document(usable);
        }
        if (!item.is(Item.NAMESPACES)) {
            notes.name("needed, but not in the export", item);
            return null;
        }
        notes.name(
                "made up, without labels and annotations, because no usable value was found", item);
        ObjectNode namespace = Patches.named("v1", "Namespace", item.place().name());
        return new Document(item, namespace, namespace, null);
    }

    Document document(Item item) {
        checkStop.run();
        ObjectNode stored = Objects.requireNonNull(lookup.object(item));
        ObjectNode manifest = Manifest.of(stored);
        sleepers.wake(item, manifest, notes);
        JsonNode lateStatus = null;
        if (item.isCustom()) {
            lateStatus = custom(item, stored, manifest);
        } else if (item.is(Item.CLAIMS)) {
            volumes.adjust(item, stored, manifest);
        } else if (item.is(Item.VOLUMES)) {
            volumes.keepRetained(item, manifest);
            volumes.describeDeletion(item);
        } else if (item.is("statefulsets")) {
            volumes.keepClaims(item, manifest);
        } else if (item.is(Item.CRDS) && stored.at("/status/storedVersions").size() > 1) {
            lateStatus =
                    stored.objectNode().set("storedVersions", stored.at("/status/storedVersions"));
        } else if (ResourceTable.builtIn().find(GroupVersionKind.of(stored)).isEmpty()) {
            notes.name("not every cluster serves " + Ref.text(stored, "/apiVersion"), item);
        } else if (Finished.isKnown(item, stored, lookup)) {
            notes.name("had finished, and will run again", item);
        }
        if (Registry.isTerminating(stored)) {
            notes.name("exported as it was when it was already being deleted", item);
        }
        return new Document(item, stored, manifest, lateStatus);
    }

    private @Nullable JsonNode custom(Item item, ObjectNode stored, ObjectNode manifest) {
        CustomType.keepStatus(stored, manifest);
        CustomType type = types.computeIfAbsent(item.place().type(), this::customType).orElse(null);
        if (type == null) {
            if (manifest.has("status")) {
                notes.name(
                        "their CRD is unknown; if status is a subresource, they lose it and may run again",
                        item);
            }
            return null;
        }
        ObjectNode unpruned = manifest.deepCopy();
        if (!type.serve(manifest)) {
            notes.fail(
                    item,
                    "%s is stored as %s, which its CRD doesn't serve, and can't be converted here"
                            .formatted(item.name(), Ref.text(stored, "/apiVersion")));
        }
        if (!unpruned.put("apiVersion", Ref.text(manifest, "/apiVersion")).equals(manifest)) {
            notes.name(
                    "these lose fields that their CRD no longer has; to keep them, export the earlier CRD with its objects",
                    item);
        }
        return type.hasStatusSubresource(manifest) ? manifest.get("status") : null;
    }

    private Optional<CustomType> customType(String name) {
        String key = lookup.key(Item.CRDS, "", name);
        return Optional.ofNullable(chosen.items().get(key))
                .or(() -> Optional.ofNullable(needed.get(key)))
                .flatMap(crd -> Optional.ofNullable(lookup.object(crd)))
                .map(CustomType::new);
    }

    /** The manifest of an owner that will exist after the recovery; null for other owners. */
    @Nullable ObjectNode owner(Item item, JsonNode reference) {
        String key = lookup.ownerKey(item, reference);
        Item owner = chosen.items().getOrDefault(key, lookup.item(key, lookup.registry().newest()));
        ObjectNode object = lookup.object(owner);
        if (object == null
                || (!chosen.items().containsKey(key)
                        && (chosen.hasSeen(owner) || fate.isDoomed(key)))) {
            return null;
        }
        if (owner.isCustom()) {
            types.computeIfAbsent(owner.place().type(), this::customType)
                    .ifPresent(type -> type.serve(object));
        }
        return object;
    }
}
