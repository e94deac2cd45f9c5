package io.jarnetes.apiserver.server.registry;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.kubemodel.Trees;
import java.util.HashSet;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps a write that changes nothing from changing the times in managedFields. An apply can seem to
 * change an object until defaults or admission restore it. Its new time would make a new
 * resourceVersion, and wake the controller that then applies again.
 */
public final class ManagedTimes {

    private static final String FIELD = "managedFields";

    private ManagedTimes() {}

    /** Gives the object the old entries if the two differ only in their times. */
    public static void keepIfUnchanged(ObjectNode object, ObjectNode old) {
        JsonNode entries = Meta.of(object).path(FIELD);
        JsonNode before = Meta.of(old).path(FIELD);
        if (entries.isEmpty() || entries.size() != before.size()) {
            return;
        }
        Meta.of(object).set(FIELD, before);
        boolean same = Semantic.equal(object, old) && timeless(entries).equals(timeless(before));
        Meta.of(object).set(FIELD, same ? before.deepCopy() : entries);
    }

    /** A set, because entries are sorted by their times. */
    private static Set<JsonNode> timeless(JsonNode entries) {
        Set<JsonNode> timeless = new HashSet<>();
        for (ObjectNode entry : Trees.objects(entries)) {
            timeless.add(Trees.object().setAll(entry).without("time"));
        }
        return timeless;
    }
}
