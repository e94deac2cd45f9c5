package io.jarnetes.inspect.export;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.etcd.ctl.reader.ReadException;
import io.jarnetes.inspect.registry.Registry;
import io.jarnetes.inspect.values.Ref;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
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
    private final Volumes volumes;
    private final Runnable checkStop;
    private final boolean named;
    private final Map<String, Item> needed = new TreeMap<>();
    private final List<Item> retained = new ArrayList<>();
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
        volumes = new Volumes(lookup, notes);
        named = new Selection(lookup, request, chosen, notes).run() && request.deletedSince() == 0;
        new Related(lookup, chosen, notes).find();
        chosen.items().values().forEach(this::findNeeded);
        if (lookup.isSalvaged()) {
            notes.add("objects of which no trace has survived can't be counted");
        }
    }

    private void findNeeded(Item item) {
        if (!item.place().namespace().isEmpty()) {
            need(lookup.key(Item.NAMESPACES, "", item.place().namespace()));
        }
        if (item.isCustom()) {
            need(lookup.key(Item.CRDS, "", item.place().type()));
        }
        ObjectNode claim = item.is(Item.CLAIMS) ? lookup.object(item) : null;
        Item volume = claim == null ? null : volumes.retained(claim);
        if (volume != null) {
            need(volume.key());
            retained.add(volume);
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

    /** The PVs that exported PVCs ask for. */
    List<Item> retained() {
        return retained;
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
        ObjectNode namespace =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("apiVersion", "v1")
                        .put("kind", "Namespace");
        namespace.putObject("metadata").put("name", item.place().name());
        return new Document(item, namespace, namespace, null);
    }

    Document document(Item item) {
        checkStop.run();
        ObjectNode stored = Objects.requireNonNull(lookup.object(item));
        ObjectNode manifest = Manifest.of(stored);
        JsonNode lateStatus = null;
        if (item.isCustom()) {
            lateStatus = custom(item, stored, manifest);
        } else if (item.is(Item.CLAIMS)) {
            volumes.adjust(item, stored, manifest);
        } else if (item.is(Item.VOLUMES)) {
            volumes.keepRetained(item, manifest);
        } else if (item.is(Item.CRDS) && stored.at("/status/storedVersions").size() > 1) {
            lateStatus =
                    stored.objectNode().set("storedVersions", stored.at("/status/storedVersions"));
        } else if (ResourceTable.builtIn().find(GroupVersionKind.of(stored)).isEmpty()) {
            notes.name("not every cluster serves " + Ref.text(stored, "/apiVersion"), item);
        } else if (hasFinished(stored)) {
            notes.name("had finished, and will run again", item);
        }
        if (Registry.isTerminating(stored)) {
            notes.name("exported as it was when it was already being deleted", item);
        }
        if (item.revision() < lookup.registry().newest()
                && Registry.isTerminating(lookup.object(item.at(lookup.registry().newest())))) {
            notes.name("still being deleted; wait until they are gone", item);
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
        String key =
                lookup.key(
                        Manifest.kind(reference),
                        item.place().namespace(),
                        Ref.text(reference, "/name"));
        Item owner = chosen.items().getOrDefault(key, lookup.item(key, lookup.registry().newest()));
        ObjectNode object = lookup.object(owner);
        if (object == null
                || (!chosen.items().containsKey(key)
                        && (chosen.hasSeen(owner) || Registry.isTerminating(object)))) {
            return null;
        }
        if (owner.isCustom()) {
            types.computeIfAbsent(owner.place().type(), this::customType)
                    .ifPresent(type -> type.serve(object));
        }
        return object;
    }

    private static boolean hasFinished(ObjectNode object) {
        return Ref.text(object, "/status/phase").matches("Succeeded|Failed")
                || object.at("/status/conditions")
                        .valueStream()
                        .anyMatch(each -> Ref.text(each, "/type").matches("Complete|Failed"));
    }
}
