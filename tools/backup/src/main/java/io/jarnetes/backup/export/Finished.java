package io.jarnetes.backup.export;

import io.jarnetes.backup.registry.Registry;
import io.jarnetes.backup.values.Ref;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** Recognizes the Jobs and Pods that have done their work, and would repeat it if applied. */
final class Finished {
    /** A Job gets the first condition of each pair while its last Pods are still ending. */
    private static final Set<String> SUCCESS = Set.of("SuccessCriteriaMet", "Complete");

    private static final Set<String> FAILURE = Set.of("FailureTarget", "Failed");

    private Finished() {}

    /** Whether the object had finished at its revision, or did so later. */
    static boolean isKnown(Item item, ObjectNode object, Lookup lookup) {
        if (!item.runsOnce()) {
            return false;
        }
        if (hasEnded(item, object, lookup)) {
            return true;
        }
        Item last = lookup.intact(lookup.last(item.key()));
        ObjectNode later = lookup.object(last);
        return later != null
                && Lookup.uid(later).equals(Lookup.uid(object))
                && hasEnded(last, later, lookup);
    }

    private static boolean hasEnded(Item item, ObjectNode object, Lookup lookup) {
        return succeeded(object) || (failed(object) && !wasInterrupted(item, lookup));
    }

    /** The deletion of a namespace kills the Pods of its Jobs, which may fail for that alone. */
    private static boolean wasInterrupted(Item item, Lookup lookup) {
        String key = lookup.key(Item.NAMESPACES, "", item.place().namespace());
        Item namespace = lookup.item(key, item.revision());
        if (!Registry.isTerminating(lookup.object(namespace))) {
            return false;
        }
        ObjectNode before = lookup.object(item.at(lookup.intact(namespace).revision()));
        return before != null && !failed(before);
    }

    private static boolean succeeded(ObjectNode object) {
        return has(object, "Succeeded", SUCCESS);
    }

    private static boolean failed(ObjectNode object) {
        return has(object, "Failed", FAILURE);
    }

    private static boolean has(ObjectNode object, String phase, Set<String> conditions) {
        return Ref.text(object, "/status/phase").equals(phase)
                || object.at("/status/conditions")
                        .valueStream()
                        .filter(each -> Ref.text(each, "/status").equals("True"))
                        .anyMatch(each -> conditions.contains(Ref.text(each, "/type")));
    }
}
