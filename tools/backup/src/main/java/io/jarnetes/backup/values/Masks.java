package io.jarnetes.backup.values;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Hides what Secrets hold. A mask tells neither a value's length nor a hash of it. */
public final class Masks {
    private static final Set<String> SHOWN =
            Set.of("apiVersion", "kind", "metadata", "type", "immutable");
    private static final Pattern ENCRYPTION_PREFIX =
            Pattern.compile("k8s:enc:[a-z]+:v[0-9]+:[^:]{0,256}:");

    private Masks() {}

    /**
     * @param kind empty if the value is no object; then the key decides, under any --etcd-prefix
     */
    static boolean isSecret(String key, String kind) {
        return kind.equals("Secret")
                || key.startsWith("/registry/secrets/")
                || (kind.isEmpty() && key.contains("/secrets/"));
    }

    static String mask(boolean changed) {
        return changed ? "(masked, changed)" : "(masked)";
    }

    /**
     * A copy without the data, and without the annotations' values, in which {@code kubectl apply}
     * and other tools repeat the data.
     *
     * @param earlier values that differ from this object's are marked, so that a difference has
     *     them
     */
    static ObjectNode masked(ObjectNode secret, ObjectNode earlier) {
        ObjectNode copy = secret.deepCopy();
        for (String name : secret.propertyNames()) {
            if (!SHOWN.contains(name)) {
                maskField(copy, name, earlier);
            }
        }
        if (copy.get("metadata") instanceof ObjectNode metadata && metadata.has("annotations")) {
            maskField(metadata, "annotations", earlier.path("metadata"));
        }
        return copy;
    }

    private static void maskField(ObjectNode parent, String name, JsonNode earlier) {
        if (parent.get(name) instanceof ObjectNode map) {
            List.copyOf(map.propertyNames()).forEach(key -> replace(map, key, earlier.path(name)));
        } else {
            replace(parent, name, earlier);
        }
    }

    private static void replace(ObjectNode parent, String name, JsonNode earlier) {
        parent.put(name, mask(earlier.has(name) && !earlier.path(name).equals(parent.path(name))));
    }

    /** How many of a Secret's stored bytes may be shown: those that name its encryption key. */
    public static int harmlessBytes(byte[] stored) {
        Matcher prefix = ENCRYPTION_PREFIX.matcher(new String(stored, ISO_8859_1));
        return prefix.lookingAt() ? prefix.end() : 0;
    }
}
