package io.jarnetes.inspect.export;

import io.jarnetes.inspect.registry.Registry;
import io.jarnetes.inspect.values.Ref;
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
        return item.runsOnce()
                && (succeeded(object) || failed(object) || finishedLater(item, object, lookup));
    }

    private static boolean finishedLater(Item item, ObjectNode object, Lookup lookup) {
        Item last = lookup.intact(lookup.last(item.key()));
        ObjectNode later = lookup.object(last);
        if (later == null || !Lookup.uid(later).equals(Lookup.uid(object))) {
            return false;
        }
        return succeeded(later) || (failed(later) && !wasInterrupted(last, lookup));
    }

    /** The deletion of a namespace kills the Pods of its Jobs, which may fail for that alone. */
    private static boolean wasInterrupted(Item item, Lookup lookup) {
        String namespace = lookup.key(Item.NAMESPACES, "", item.place().namespace());
        return Registry.isTerminating(lookup.object(lookup.item(namespace, item.revision())));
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
