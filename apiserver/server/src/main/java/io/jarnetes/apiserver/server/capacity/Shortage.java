package io.jarnetes.apiserver.server.capacity;

import io.jarnetes.base.Heap;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A full heap, as refusals, {@code up} and {@code status} describe it.
 *
 * @param growthBytes see {@link PodGrowth}
 * @param largest the resources that take most of it, in that order
 */
public record Shortage(long liveBytes, long growthBytes, long heapBytes, List<Part> largest) {

    /**
     * @param namespace that of most of the objects, or empty
     * @param owner that of most of the objects as KIND/NAME, or empty
     */
    public record Part(String resource, long objects, long bytes, String namespace, String owner) {
        private String text() {
            String where =
                    (owner.isEmpty() ? "" : " of " + owner)
                            + (namespace.isEmpty() ? "" : " in the namespace " + namespace);
            return String.format(Locale.ROOT, "%,d %s", objects, resource)
                    + (bytes == 0 ? "" : " (" + Heap.mebibytes(bytes) + " MiB as JSON)")
                    + (where.isEmpty() ? "" : ", mostly" + where);
        }
    }

    /** Has no changing figure, because controllers write it into a status, which wakes them. */
    public String cause() {
        return "the API server's memory is nearly full (its heap has %s MiB)"
                .formatted(Heap.mebibytes(heapBytes));
    }

    public String cure() {
        return "delete objects or scale workloads down, or restart with a larger heap by setting "
                + Heap.setting(2 * heapBytes);
    }

    /** Names other users' objects, so it is only for administrators. */
    public String content() {
        return Heap.mebibytes(liveBytes)
                + " MiB are in use"
                + (largest.isEmpty() ? "" : ", above all for ")
                + largest.stream().map(Part::text).collect(Collectors.joining("; and for "))
                + (growthBytes == 0
                        ? ""
                        : "; Pods that wait to start will need "
                                + Heap.mebibytes(growthBytes)
                                + " MiB more");
    }

    public ObjectNode tree() {
        ObjectNode tree =
                Trees.object()
                        .put("liveBytes", liveBytes)
                        .put("growthBytes", growthBytes)
                        .put("heapBytes", heapBytes);
        ArrayNode parts = tree.putArray("largest");
        for (Part part : largest) {
            parts.addObject()
                    .put("resource", part.resource)
                    .put("objects", part.objects)
                    .put("bytes", part.bytes)
                    .put("namespace", part.namespace)
                    .put("owner", part.owner);
        }
        return tree;
    }

    /** Reads a {@link #tree}. */
    public static Shortage of(JsonNode tree) {
        return new Shortage(
                tree.path("liveBytes").asLong(0),
                tree.path("growthBytes").asLong(0),
                tree.path("heapBytes").asLong(0),
                Trees.items(tree, "largest").stream().map(Shortage::part).toList());
    }

    private static Part part(JsonNode tree) {
        return new Part(
                Trees.text(tree, "resource"),
                tree.path("objects").asLong(0),
                tree.path("bytes").asLong(0),
                Trees.text(tree, "namespace"),
                Trees.text(tree, "owner"));
    }
}
