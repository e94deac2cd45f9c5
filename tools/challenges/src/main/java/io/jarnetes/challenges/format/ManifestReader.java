package io.jarnetes.challenges.format;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds those mistakes in manifests that show without a cluster. */
final class ManifestReader {

    private static final int MAX_OBJECTS = 1000;

    /** The search for a problem's line decodes the object this many times at most. */
    private static final int MAX_ATTEMPTS = 300;

    private static final Set<String> TYPE_FIELDS = Set.of("apiVersion", "kind");

    private final Schema schema = Schema.builtIn();
    private final TreeCodec codec = TreeCodec.of(schema);
    private int count;

    /** The documents' objects. A List is replaced with its items. */
    List<Entry> objects(List<Entry> documents) {
        List<Entry> objects = new ArrayList<>();
        for (Entry document : documents) {
            if (document.get("kind").text().endsWith("List") && document.has("items")) {
                Entry items = document.get("items");
                if (items.list().isEmpty()) {
                    throw items.mistake("the list has no objects");
                }
                objects.addAll(objects(items.list()));
            } else {
                check(document);
                objects.add(document);
            }
        }
        return List.copyOf(objects);
    }

    private void check(Entry object) {
        if (++count > MAX_OBJECTS) {
            throw object.mistake("a challenge may have " + MAX_OBJECTS + " objects");
        }
        object.get("apiVersion")
                .matching("([a-z0-9][a-z0-9.-]*/)?[a-z][a-z0-9-]*", "like v1 or apps/v1");
        object.get("kind").matching("[A-Za-z][A-Za-z0-9-]*", "a kind, such as Deployment");
        Entry metadata = object.get("metadata");
        metadata.get("name").matching("(?!\\.\\.?$)[^/%\\p{Cc}]+", "an object's name");
        metadata.find("namespace")
                .ifPresent(entry -> entry.matching("[a-z0-9-]{0,63}", "a namespace's name"));
        ObjectNode tree = object.object();
        GroupVersionKind kind = GroupVersionKind.of(tree);
        if (schema.type(kind).isEmpty() && !mayBeCustom(kind.group())) {
            throw object.get("kind").mistake(kind.apiVersion() + " has no kind " + kind.kind());
        }
        String problem = problem(tree);
        if (!problem.isEmpty()) {
            throw cause(object, tree, problem).mistake(problem);
        }
    }

    private static boolean mayBeCustom(String group) {
        return group.contains(".")
                && ResourceTable.known().all().stream()
                        .noneMatch(resource -> resource.groupVersion().group().equals(group));
    }

    /** The first complaint of a strict API server's decoder; empty if it has none. */
    private String problem(ObjectNode tree) {
        try {
            List<String> errors =
                    codec.decode(tree.deepCopy(), GroupVersionKind.of(tree)).strictErrors();
            return errors.isEmpty() ? "" : errors.getFirst();
        } catch (DecodeException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /**
     * The innermost value that causes a problem. Most of the decoder's messages have no exact path,
     * so this removes values from the end until the problem goes away, and then searches in the
     * value that it removed last.
     */
    private Entry cause(Entry object, ObjectNode tree, String problem) {
        Entry cause = object;
        JsonNode node = tree;
        List<Entry> suspects = children(object);
        suspects.removeIf(field -> TYPE_FIELDS.contains(field.key()));
        for (int i = 0; i < MAX_ATTEMPTS && !suspects.isEmpty(); i++) {
            Entry suspect = suspects.removeLast();
            JsonNode removed =
                    node instanceof ArrayNode list
                            ? list.remove(suspects.size())
                            : ((ObjectNode) node).remove(suspect.key());
            if (!problem(tree).equals(problem)) {
                if (node instanceof ArrayNode list) {
                    list.add(removed);
                } else {
                    ((ObjectNode) node).set(suspect.key(), removed);
                }
                cause = suspect;
                node = removed;
                suspects = children(suspect);
            }
        }
        return cause;
    }

    private static List<Entry> children(Entry entry) {
        if (entry.isMap()) {
            return new ArrayList<>(entry.map().values());
        }
        return new ArrayList<>(entry.isList() ? entry.list() : List.of());
    }
}
