package io.jarnetes.apiserver.json.patch;

import io.jarnetes.apiserver.json.patch.PatchException.Kind;
import io.jarnetes.apiserver.json.tree.GoText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The order of the items in a merged list. */
final class ListOrder {
    private ListOrder() {}

    static ArrayNode distinct(ArrayNode first, ArrayNode second) {
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        Positions seen = new Positions(all, null);
        for (ArrayNode list : List.of(first, second)) {
            for (JsonNode item : list) {
                if (!seen.has(item)) {
                    seen.add(item, all.size());
                    all.add(item);
                }
            }
        }
        return all;
    }

    /**
     * The items that the patch names in the patch's order, the others in the server's order; if
     * neither order determines two items, the patch's comes first.
     */
    static ArrayNode arrange(
            ArrayNode merged, ArrayNode patchOrder, ArrayNode serverOrder, @Nullable String key)
            throws PatchException {
        Positions inPatch = new Positions(patchOrder, key);
        Positions onServer = new Positions(serverOrder, key);
        List<JsonNode> named = new ArrayList<>();
        List<JsonNode> others = new ArrayList<>();
        for (JsonNode item : merged) {
            (inPatch.of(item) >= 0 ? named : others).add(item);
        }
        sort(named, inPatch);
        sort(others, onServer);
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        int next = 0;
        for (JsonNode item : named) {
            int at = onServer.of(item);
            // First come the others that the server's order has before this item.
            while (next < others.size() && at >= 0) {
                int other = onServer.of(others.get(next));
                if (other < 0 || other >= at) {
                    break;
                }
                all.add(others.get(next++));
            }
            all.add(item);
        }
        all.addAll(others.subList(next, others.size()));
        return all;
    }

    private static void sort(List<JsonNode> items, Positions order) throws PatchException {
        List<Placed> placed = new ArrayList<>();
        for (JsonNode item : items) {
            placed.add(new Placed(item, order.of(item)));
        }
        placed.sort(Comparator.comparingInt(Placed::place));
        items.clear();
        placed.forEach(p -> items.add(p.item()));
    }

    private record Placed(JsonNode item, int place) {}

    /** Checks that the items of a patch come in the order that the patch asks for. */
    static void check(ArrayNode patch, ArrayNode order, @Nullable String key)
            throws PatchException {
        if (patch.isEmpty() || order.isEmpty()) {
            return;
        }
        Positions positions = new Positions(order, key);
        int next = 0;
        for (JsonNode item : patch) {
            if (item.has(StrategicMergePatch.DIRECTIVE)) {
                continue;
            }
            int at = next < order.size() ? positions.of(item) : -1;
            if (at < next) {
                throw new PatchException(
                        Kind.INTERNAL,
                        "The order in patch list:\n"
                                + GoText.of(patch)
                                + "\n doesn't match $setElementOrder list:\n"
                                + GoText.of(order)
                                + "\n");
            }
            next = at + 1;
        }
    }

    /** Sorts an object's fields by name, as Go writes a map. */
    static void sortFields(JsonNode node) {
        if (node instanceof ObjectNode object) {
            TreeMap<String, JsonNode> fields = new TreeMap<>();
            object.properties().forEach(each -> fields.put(each.getKey(), each.getValue()));
            object.removeAll();
            object.setAll(fields);
        }
    }
}
