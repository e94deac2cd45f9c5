package io.jarnetes.backup.writes;

import io.jarnetes.backup.values.ObjectChanges;
import io.jarnetes.backup.values.Ref;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds the author of a write from the object alone. */
final class Authors {
    private static final String NODE_NAME = "/spec/nodeName";
    private static final String DELETION = "/metadata/deletionTimestamp";

    private Authors() {}

    /**
     * @param before null for a new object
     * @param changed as in {@link ObjectChanges#areas}
     */
    static Author ofPut(@Nullable ObjectNode before, ObjectNode after, List<String> changed) {
        List<String> managers = ObjectChanges.writers(before, after);
        if (managers.size() == 1) {
            String manager = Ref.cut(managers.getFirst());
            String source =
                    Ref.of(after).kind().equals("Event")
                            ? Ref.text(after, "/source/component")
                            : "";
            return Author.named(Author.laneOf(manager), source.isEmpty() ? manager : source);
        }
        if (before != null && gained(before, after, NODE_NAME)) {
            // A binding leaves no entry in managedFields.
            return Author.inferred(Author.SCHEDULER, "");
        }
        if (before != null && gained(before, after, DELETION)) {
            return deleter(after);
        }
        return owning(after, changed);
    }

    /** A deletion leaves nothing behind that names its author. */
    static Author ofDeletion(ObjectNode last, boolean leased) {
        if (leased) {
            return Author.inferred(Author.ETCD, "");
        }
        if (Ref.text(last, DELETION).isEmpty()) {
            return deleter(last);
        }
        // The deletion was waiting: for the Pod's node, or for a finalizer.
        return Author.inferred(
                Ref.text(last, NODE_NAME).isEmpty() ? Author.CONTROLLERS : Author.NODES, "");
    }

    /** Whoever made an object usually deletes it too. */
    private static Author deleter(ObjectNode object) {
        if (!object.at("/metadata/ownerReferences").isEmpty()) {
            return Author.inferred(Author.CONTROLLERS, "");
        }
        for (JsonNode entry : object.at("/metadata/managedFields")) {
            if (!entry.has("subresource")) {
                return Author.inferred(Author.laneOf(Ref.text(entry, "/manager")), "");
            }
        }
        return Author.UNKNOWN;
    }

    /**
     * A manager's second write within a second may leave its entry as it was. Then it is probably
     * the one that has the changed fields.
     */
    private static Author owning(ObjectNode object, List<String> changed) {
        Set<String> managers = new HashSet<>();
        for (JsonNode entry : object.at("/metadata/managedFields")) {
            if (changed.stream().anyMatch(area -> has(entry.path("fieldsV1"), area))) {
                managers.add(Ref.text(entry, "/manager"));
            }
        }
        if (managers.size() != 1) {
            return Author.UNKNOWN;
        }
        String manager = managers.iterator().next();
        return Author.inferred(Author.laneOf(manager), manager);
    }

    private static boolean has(JsonNode fields, String area) {
        for (String name : area.split("\\.", 2)) {
            fields = fields.path("f:" + name);
        }
        return !fields.isMissingNode();
    }

    private static boolean gained(ObjectNode before, ObjectNode after, String pointer) {
        return Ref.text(before, pointer).isEmpty() && !Ref.text(after, pointer).isEmpty();
    }
}
