package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;

/** A reference to another object, or to a part of it. */
public record ObjectReference(JsonNode tree) {

    public String kind() {
        return Trees.text(tree, "kind");
    }

    /** The namespace; empty for an object without one. */
    public String namespace() {
        return Trees.text(tree, "namespace");
    }

    public String name() {
        return Trees.text(tree, "name");
    }

    public String uid() {
        return Trees.text(tree, "uid");
    }

    /** The part of the object that is meant; empty for all of it. */
    public String fieldPath() {
        return Trees.text(tree, "fieldPath");
    }
}
