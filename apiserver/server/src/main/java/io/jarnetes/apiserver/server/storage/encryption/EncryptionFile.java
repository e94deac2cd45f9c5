package io.jarnetes.apiserver.server.storage.encryption;

import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The text of an {@code EncryptionConfiguration}, parsed. Unknown fields and values of a wrong type
 * are refused, as by upstream's strict decoder. {@link EncryptionRules} checks the content.
 */
final class EncryptionFile {

    private static final Set<String> KINDS =
            Set.of(
                    "apiserver.config.k8s.io/v1 EncryptionConfiguration",
                    // The former name in upstream's documentation, which many labs still use.
                    "v1 EncryptionConfig");

    private static final Pattern LINE = Pattern.compile("yaml: (line \\d+):");

    private EncryptionFile() {}

    /**
     * One entry of {@code resources}.
     *
     * @param providers the keys of each provider, by its kind; a valid provider has only one kind
     */
    record Entry(List<String> resources, List<Map<String, List<Key>>> providers) {}

    /** A key; missing texts are empty. */
    record Key(String name, String secret) {}

    /**
     * @throws IllegalArgumentException with the error, which never quotes the file
     */
    static List<Entry> parse(String yaml) {
        Object document;
        try {
            document = Yaml.values(yaml);
        } catch (YamlException e) {
            // The rest of the parser's message may quote a secret.
            Matcher line = LINE.matcher(String.valueOf(e.getMessage()));
            throw new IllegalArgumentException(
                    "it is not valid YAML" + (line.lookingAt() ? " near " + line.group(1) : ""));
        }
        Map<String, @Nullable Object> root = map(document, "");
        String version = text(root.get("apiVersion"), "apiVersion");
        String kind = text(root.get("kind"), "kind");
        if (kind.isEmpty()) {
            throw new IllegalArgumentException("Object 'Kind' is missing");
        }
        if (!KINDS.contains(version + " " + kind)) {
            throw new IllegalArgumentException(
                    "no kind \"" + kind + "\" is registered for version \"" + version + "\"");
        }
        known(root, "", "apiVersion", "kind", "resources");
        List<Entry> entries = new ArrayList<>();
        for (Object each : list(root.get("resources"), "resources")) {
            entries.add(entry(each, "resources[" + entries.size() + "]"));
        }
        return entries;
    }

    private static Entry entry(@Nullable Object value, String path) {
        Map<String, @Nullable Object> entry = map(value, path);
        known(entry, path + ".", "resources", "providers");
        List<String> resources = new ArrayList<>();
        for (Object each : list(entry.get("resources"), path + ".resources")) {
            resources.add(text(each, path + ".resources"));
        }
        List<Map<String, List<Key>>> providers = new ArrayList<>();
        for (Object each : list(entry.get("providers"), path + ".providers")) {
            providers.add(provider(each, path + ".providers[" + providers.size() + "]"));
        }
        return new Entry(resources, providers);
    }

    private static Map<String, List<Key>> provider(@Nullable Object value, String path) {
        Map<String, @Nullable Object> fields = map(value, path);
        known(fields, path + ".", "aesgcm", "aescbc", "secretbox", "identity", "kms");
        Map<String, List<Key>> provider = new HashMap<>();
        fields.forEach((kind, below) -> {
            // Like Go, treat a null as a missing provider.
            if (below != null) {
                provider.put(kind, keys(kind, below, path + "." + kind));
            }
        });
        return provider;
    }

    private static List<Key> keys(String kind, Object provider, String path) {
        Map<String, @Nullable Object> fields = map(provider, path);
        List<Key> keys = new ArrayList<>();
        if (kind.equals("identity")) {
            known(fields, path + ".");
        } else if (!kind.equals("kms")) {
            known(fields, path + ".", "keys");
            for (Object each : list(fields.get("keys"), path + ".keys")) {
                String at = path + ".keys[" + keys.size() + "]";
                Map<String, @Nullable Object> key = map(each, at);
                known(key, at + ".", "name", "secret");
                keys.add(
                        new Key(
                                text(key.get("name"), at + ".name"),
                                text(key.get("secret"), at + ".secret")));
            }
        }
        return keys;
    }

    private static void known(Map<String, ?> fields, String path, String... names) {
        for (String field : fields.keySet()) {
            if (!List.of(names).contains(field)) {
                throw new IllegalArgumentException(
                        "strict decoding error: unknown field \"" + path + field + "\"");
            }
        }
    }

    private static Map<String, @Nullable Object> map(@Nullable Object value, String path) {
        Map<String, @Nullable Object> fields = new HashMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((name, below) -> fields.put(String.valueOf(name), below));
        } else if (value != null) {
            throw new IllegalArgumentException(
                    (path.isEmpty() ? "the file" : path) + " must be a mapping");
        }
        return fields;
    }

    private static List<?> list(@Nullable Object value, String path) {
        if (value == null) {
            return List.of();
        }
        if (value instanceof List<?> list) {
            return list;
        }
        throw new IllegalArgumentException(path + " must be a list");
    }

    /**
     * Accepts only strings. YAML reads {@code secret: 1234} as a number, which loses leading zeros,
     * for example.
     */
    private static String text(@Nullable Object value, String path) {
        return switch (value) {
            case null -> "";
            case String text -> text;
            default ->
                    throw new IllegalArgumentException(
                            path + " must be a string: put it in quotes");
        };
    }
}
