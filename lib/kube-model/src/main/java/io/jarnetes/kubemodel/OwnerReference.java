package io.jarnetes.kubemodel;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** One entry of metadata.ownerReferences. */
public record OwnerReference(
        String apiVersion,
        String kind,
        String name,
        String uid,
        boolean controller,
        boolean blockOwnerDeletion) {

    static OwnerReference of(JsonNode node) {
        return new OwnerReference(
                Trees.text(node, "apiVersion"),
                Trees.text(node, "kind"),
                Trees.text(node, "name"),
                Trees.text(node, "uid"),
                Trees.flag(node, "controller"),
                Trees.flag(node, "blockOwnerDeletion"));
    }

    /**
     * As {@code metav1.NewControllerRef}: the owner is the controller, and its foreground deletion
     * waits for this object.
     *
     * @param apiVersion the owner's; passed in, as its kind is, because objects from lists have
     *     neither
     */
    public static OwnerReference controllerOf(String apiVersion, String kind, KubeObject owner) {
        return new OwnerReference(apiVersion, kind, owner.name(), owner.uid(), true, true);
    }

    /** The API group of {@link #apiVersion}; empty for the core group. */
    public String group() {
        int slash = apiVersion.indexOf('/');
        return slash < 0 ? "" : apiVersion.substring(0, slash);
    }

    public ObjectNode tree() {
        return Json.of(
                "apiVersion", apiVersion,
                "kind", kind,
                "name", name,
                "uid", uid,
                "controller", controller,
                "blockOwnerDeletion", blockOwnerDeletion);
    }
}
