package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.Trees;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A rule that ends an indexed Job before all its indexes have succeeded. */
public record SuccessRule(JsonNode tree) {

    /** How many indexes must succeed; null for all of {@link #succeededIndexes}. */
    public @Nullable Long succeededCount() {
        return Trees.optional(tree, "succeededCount");
    }

    public boolean namesIndexes() {
        return Trees.present(tree, "succeededIndexes");
    }

    /** The indexes that count, such as {@code 1,3-5}. */
    public String succeededIndexes() {
        return Trees.text(tree, "succeededIndexes");
    }
}
