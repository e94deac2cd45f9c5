package io.jarnetes.testing;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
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
        Set<Integer> skipped = new TreeSet<>();
        int line = 0;
        for (String document : DOCUMENT.split(file.text().replaceAll("(?m)^%YAML .*", ""), -1)) {
            add(new Tree(merged(parse(document, line))), line + 1, objects, skipped);
            line += (int) document.lines().count();
        }
        if (objects.isEmpty() && !file.text().isBlank()) {
            Warnings.print(file.name() + " is left out: it has no Kubernetes objects");
        } else {
            for (int start : skipped) {
                Warnings.print(
                        "the document at line %d of %s is left out: it isn't a Kubernetes object"
                                .formatted(start, file.name()));
            }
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
            throw ManifestFiles.error(
                    file.name(),
                    why
                            + (document.contains("{{")
                                    ? ". If it is a template, load Helm's output"
                                    : ""));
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

    private void add(Tree value, int line, List<Tree> objects, Set<Integer> skipped) {
        if (value.value() instanceof List) {
            value.list().forEach(item -> add(item, line, objects, skipped));
        } else if (isList(value)) {
            value.items().forEach(item -> add(item, line, objects, skipped));
        } else if (!value.text().matches("|\\{}")) {
            List<String> missing =
                    Stream.of("apiVersion", "kind", "metadata")
                            .filter(key -> !value.has(key))
                            .toList();
            // One missing field is a mistake. Chart.yaml and the like lack more.
            if (file.inFolder()
                    && (missing.size() > 1 || value.group().equals("kustomize.config.k8s.io"))) {
                skipped.add(line);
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

    /** A custom resource, such as an AllowList, may have items too, but it also has a name. */
    private static boolean isList(Tree value) {
        boolean named = value.has("metadata", "name") || value.has("metadata", "generateName");
        return value.text("kind").endsWith("List")
                && value.map().containsKey("items")
                && !(named && value.group().contains("."));
    }
}
