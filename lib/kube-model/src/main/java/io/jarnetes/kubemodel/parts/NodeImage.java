package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** An image that a node has. */
public record NodeImage(JsonNode tree) {

    /** All names of the image, with tags and digests. */
    public List<String> names() {
        return Trees.texts(tree, "names");
    }

    public long sizeBytes() {
        return Trees.number(tree, 0, "sizeBytes");
    }
}
