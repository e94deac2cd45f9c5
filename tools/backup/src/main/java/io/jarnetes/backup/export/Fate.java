package io.jarnetes.backup.export;

import io.jarnetes.backup.registry.Registry;
import io.jarnetes.backup.values.Ref;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Tells which objects a deletion that is under way will take with it. */
final class Fate {
    private final Lookup lookup;
    private final Map<String, Boolean> known = new HashMap<>();

    Fate(Lookup lookup) {
        this.lookup = lookup;
    }

    /** Whether this object is gone or doomed. Another one may have its name by now. */
    boolean isLost(Item item) {
        return !isCurrent(item) || isDoomed(item.key());
    }

    /** Whether the key still has this object, and not a later one. */
    boolean isCurrent(Item item) {
        return item.revision() == lookup.registry().newest()
                || (lookup.exists(item.key())
                        && Lookup.uid(lookup.object(item))
                                .equals(Lookup.uid(lookup.current(item.key()))));
    }

    /**
     * Whether a key's present object is Terminating, or will go with its namespace, CRD or owners.
     */
    boolean isDoomed(String key) {
        // Owners can form a cycle, which keeps itself alive. So iterate to a fixed point.
        Map<String, ObjectNode> open = new LinkedHashMap<>();
        collect(key, open);
        boolean changed = true;
        while (changed) {
            List<String> doomed =
                    open.entrySet().stream()
                            .filter(each -> follows(each.getKey(), each.getValue()))
                            .map(Map.Entry::getKey)
                            .toList();
            doomed.forEach(each -> known.put(each, true));
            changed = open.keySet().removeAll(doomed);
        }
        return isKnownDoomed(key);
    }

    /** Collects an object and those above it, unless their fate is known. */
    private void collect(String key, Map<String, ObjectNode> open) {
        ObjectNode object = known.putIfAbsent(key, false) == null ? lookup.current(key) : null;
        if (object != null) {
            open.put(key, object);
            Item item = lookup.item(key, 0);
            lookup.containerKeys(item).forEach(container -> collect(container, open));
            object.at("/metadata/ownerReferences")
                    .forEach(owner -> collect(lookup.ownerKey(item, owner), open));
        }
    }

    private boolean isKnownDoomed(String key) {
        return known.getOrDefault(key, false);
    }

    private boolean follows(String key, ObjectNode object) {
        Item item = lookup.item(key, 0);
        JsonNode owners = object.at("/metadata/ownerReferences");
        return Registry.isTerminating(object)
                || lookup.containerKeys(item).stream().anyMatch(this::isKnownDoomed)
                || (!owners.isEmpty()
                        && owners.valueStream().allMatch(owner -> letsGo(item, owner)));
    }

    private boolean letsGo(Item dependent, JsonNode reference) {
        String key = lookup.ownerKey(dependent, reference);
        ObjectNode owner = lookup.current(key);
        if (owner == null) {
            // An owner without a trace may live in another API server.
            return lookup.wasDeleted(key) && !lookup.exists(key);
        }
        boolean orphans =
                owner.at("/metadata/finalizers")
                        .valueStream()
                        .anyMatch(each -> each.asString("").equals("orphan"));
        return !Lookup.uid(owner).equals(Ref.text(reference, "/uid"))
                || (isKnownDoomed(key) && !orphans);
    }
}
