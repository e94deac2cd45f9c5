package io.jarnetes.testing;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the objects in a YAML or JSON file. */
record ManifestParser(KubernetesSerialization json, ManifestFiles.Source file) {

    /** YAML allows this marker nowhere else at the start of a line, not even in a string. */
    private static final Pattern DOCUMENT = Pattern.compile("(?md)^(?=---(\\s|$))");

    /** Parses each document by itself, because Fabric8 takes several only if all are objects. */
    List<Tree> objects() {
        List<Tree> objects = new ArrayList<>();
        int line = 0;
        for (String document : DOCUMENT.split(file.text().replaceAll("(?m)^%YAML .*", ""), -1)) {
            add(new Tree(merged(parse(document, line))), line + 1, objects);
            line += (int) document.lines().count();
        }
        return objects;
    }

    private @Nullable Object parse(String document, int linesBefore) {
        // Blank lines keep the line numbers in errors right.
        String padded = "\n".repeat(linesBefore) + document;
        boolean braces =
                document.stripLeading().startsWith("{") || document.stripLeading().startsWith("[");
        if (braces) {
            try {
                // Without the brackets, some versions of Jackson ignore all after the first value.
                return json.unmarshal("[" + padded + "]", Object.class);
            } catch (RuntimeException e) {
                // It may be YAML in flow style. Otherwise the next attempt reports the mistake.
            }
        }
        try {
            // Fabric8 chooses its parser by the first character that isn't blank.
            String yaml =
                    braces ? "--- " + padded : padded.startsWith("\n") ? "#" + padded : padded;
            return json.unmarshal(yaml, Object.class);
        } catch (RuntimeException e) {
            // The indented lines quote the file, which may hold a Secret.
            String why =
                    String.valueOf(e.getMessage())
                            .replaceAll("(?m)^ {4}.*", "")
                            .replaceAll("\\s+", " ")
                            .replace("in reader,", "at")
                            .replaceFirst(":? ?$", "");
            throw ManifestFiles.error(file.name(), why);
        }
    }

    /** Resolves YAML's merge keys, which kubectl knows and Fabric8 would pass on as fields. */
    private static @Nullable Object merged(@Nullable Object value) {
        if (value instanceof List<?> list) {
            List<@Nullable Object> items = new ArrayList<>();
            list.forEach(item -> items.add(merged(item)));
            return items;
        }
        if (!(value instanceof Map<?, ?> map)) {
            return value;
        }
        Map<Object, @Nullable Object> fields = new LinkedHashMap<>();
        map.forEach((key, field) -> fields.put(key, merged(field)));
        Tree bases = new Tree(fields.remove("<<"));
        for (Tree base : bases.list().isEmpty() ? List.of(bases) : bases.list()) {
            base.map().forEach(fields::putIfAbsent);
        }
        return fields;
    }

    private void add(Tree value, int line, List<Tree> objects) {
        if (value.value() instanceof List) {
            value.list().forEach(item -> add(item, line, objects));
        } else if (value.text("kind").endsWith("List") && value.map().containsKey("items")) {
            value.items().forEach(item -> add(item, line, objects));
        } else if (!value.text().matches("|\\{}")) {
            List<String> missing =
                    Stream.of("apiVersion", "kind", "metadata")
                            .filter(key -> !value.has(key))
                            .toList();
            // One missing field is a mistake. Chart.yaml and the like lack more.
            if (file.inFolder()
                    && (missing.size() > 1 || value.group().equals("kustomize.config.k8s.io"))) {
                return;
            }
            if (!missing.isEmpty()) {
                throw ManifestFiles.error(
                        file.name(),
                        "the document at line "
                                + line
                                + " has no "
                                + String.join(", no ", missing));
            }
            objects.add(value);
        }
    }
}
