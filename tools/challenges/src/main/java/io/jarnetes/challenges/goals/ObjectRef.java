package io.jarnetes.challenges.goals;

import io.jarnetes.challenges.format.Entry;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;

/**
 * An object, as kubectl names it.
 *
 * @param namespace unused for a kind without namespaces
 */
public record ObjectRef(String kind, String name, String namespace) {

    /** Reads {@code object} and {@code namespace}. The caller refuses unknown keys. */
    public static ObjectRef parse(Entry entry) {
        return parse(entry, "object");
    }

    static ObjectRef parse(Entry entry, String key) {
        Entry object = entry.get(key);
        String[] parts =
                object.matching(
                                Kinds.NAME + "/[^/\\p{Cntrl}]+",
                                "KIND/NAME, such as deployment/web")
                        .split("/", 2);
        List<String> errors = NameRules.pathSegment(parts[1], false);
        if (!errors.isEmpty()) {
            throw object.mistake("an object's name " + errors.getFirst());
        }
        return new ObjectRef(parts[0], parts[1], namespace(entry, "default"));
    }

    static String namespace(Entry entry, String otherwise) {
        String namespace = entry.text("namespace", otherwise);
        if (entry.has("namespace") && !NameRules.dns1123Label(namespace).isEmpty()) {
            throw entry.get("namespace").mistake("this isn't a valid name for a namespace");
        }
        return namespace;
    }

    public String path(Resource resource) {
        return resource.path(namespace, name);
    }

    @Override
    public String toString() {
        return kind + "/" + name;
    }
}
