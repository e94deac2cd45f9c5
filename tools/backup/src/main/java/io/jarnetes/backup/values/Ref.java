package io.jarnetes.backup.values;

import tools.jackson.databind.JsonNode;

/** Names a Kubernetes object. Missing parts are empty. */
public record Ref(String kind, String namespace, String name, String uid) {
    /** The longest name that an API server accepts. */
    private static final int MAX_CHARS = 253;

    public static Ref of(JsonNode object) {
        return new Ref(
                text(object, "/kind"),
                text(object, "/metadata/namespace"),
                text(object, "/metadata/name"),
                text(object, "/metadata/uid"));
    }

    /** From an owner reference or an object reference. */
    public static Ref to(JsonNode reference, String namespace) {
        return new Ref(
                text(reference, "/kind"),
                namespace,
                text(reference, "/name"),
                text(reference, "/uid"));
    }

    /** The string at a JSON pointer, cut to the length of a name; empty for anything else. */
    public static String text(JsonNode object, String pointer) {
        JsonNode found = object.at(pointer);
        return found.isString() ? cut(found.asString()) : "";
    }

    public static String cut(String name) {
        return name.length() > MAX_CHARS ? name.substring(0, MAX_CHARS) + "…" : name;
    }
}
