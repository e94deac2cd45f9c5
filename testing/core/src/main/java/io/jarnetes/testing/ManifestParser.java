package io.jarnetes.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the objects in a YAML or JSON file, and refuses all else, as kubectl does. */
record ManifestParser(JarnetesCluster cluster, ManifestFiles.Source file) {

    List<Tree> objects() {
        List<Tree> objects = new ArrayList<>();
        for (Tree document : documents()) {
            add(document.at("value"), document.number("line"), objects);
        }
        return objects;
    }

    private List<Tree> documents() {
        try {
            return cluster.decode(file.text());
        } catch (JarnetesException e) {
            throw ManifestFiles.error(
                    file.name(),
                    e.getMessage()
                            + (file.text().contains("{{")
                                    ? ". If it is a template, load Helm's output"
                                    : ""));
        }
    }

    private void add(Tree value, long line, List<Tree> objects) {
        if (isList(value)) {
            value.items().forEach(item -> add(item, line, objects));
            return;
        }
        if (value.group().equals("kustomize.config.k8s.io")) {
            throw ManifestFiles.error(
                    file.name(), "it is for Kustomize. Load the output of kustomize instead");
        }
        List<String> missing =
                Stream.of("apiVersion", "kind", "metadata").filter(key -> !value.has(key)).toList();
        if (!missing.isEmpty()) {
            throw ManifestFiles.error(
                    file.name(),
                    "the document at line %d has no %s%s"
                            .formatted(
                                    line,
                                    String.join(", no ", missing),
                                    file.inFolder()
                                            ? ". If this file isn't a manifest, move it, or name the other files in load"
                                            : ""));
        }
        objects.add(value);
    }

    /** A custom resource, such as an AllowList, may have items too, but it also has a name. */
    private static boolean isList(Tree value) {
        boolean named = value.has("metadata", "name") || value.has("metadata", "generateName");
        return value.text("kind").endsWith("List")
                && value.map().containsKey("items")
                && !(named && value.group().contains("."));
    }
}
