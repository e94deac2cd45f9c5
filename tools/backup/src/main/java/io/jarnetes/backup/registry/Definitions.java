package io.jarnetes.backup.registry;

import io.jarnetes.backup.values.Ref;
import io.jarnetes.backup.values.RegistryNames.Place;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.ReadException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Finds the names of custom resources. Results are CRDs with only group, names and scope. */
record Definitions(Registry registry) {
    private String prefix() {
        return registry.names().root() + "apiextensions.k8s.io/customresourcedefinitions/";
    }

    List<ObjectNode> current() {
        List<ObjectNode> found = new ArrayList<>();
        registry.store()
                .values(
                        prefix(),
                        "",
                        0,
                        pair -> {
                            add(pair, found);
                            return true;
                        });
        return found;
    }

    boolean hasKeys(String prefix) {
        List<Pair> first = new ArrayList<>();
        try {
            registry.store()
                    .values(
                            prefix,
                            "",
                            0,
                            pair -> {
                                first.add(pair);
                                return false;
                            });
        } catch (ReadException e) {
            e.rethrowUnlessDenied();
        }
        return !first.isEmpty();
    }

    /** Deleted and replaced CRDs, the newest first, and then the types that only objects show. */
    List<ObjectNode> former() {
        List<ObjectNode> found = new ArrayList<>();
        Map<String, Pair> samples = new TreeMap<>();
        Consumer<Pair> sampler =
                pair -> samples.put(registry.names().place(pair.key()).type(), pair);
        try {
            registry.store()
                    .replay(
                            registry.oldest(),
                            registry.newest(),
                            write -> {
                                Pair before = write.before();
                                if (before != null && before.key().startsWith(prefix())) {
                                    add(before, found);
                                } else if (before != null && isCustom(before)) {
                                    sampler.accept(before);
                                }
                            });
            registry.store().keys(registry.names().root(), 0, sampler);
        } catch (ReadException e) {
            e.rethrowUnlessDenied();
        }
        return Stream.concat(
                        found.reversed().stream(),
                        samples.values().stream().filter(this::isCustom).map(this::typeOf))
                .toList();
    }

    private boolean isCustom(Pair pair) {
        return pair.key().startsWith(registry.names().root())
                && registry.names().place(pair.key()).type().contains(".");
    }

    private void add(Pair pair, List<ObjectNode> found) {
        ObjectNode object = registry.object(pair);
        if (object != null && object.get("spec") instanceof ObjectNode spec) {
            spec.retain("group", "names", "scope");
            found.add(object.retain("spec"));
        }
    }

    private ObjectNode typeOf(Pair pair) {
        Place place = registry.names().place(pair.key());
        String[] words = place.type().split("\\.", 2);
        ObjectNode object =
                registry.object(pair.value() == null ? registry.store().get(pair.key(), 0) : pair);
        ObjectNode crd = JsonNodeFactory.instance.objectNode();
        crd.putObject("spec")
                .put("group", words[1])
                .put("scope", place.namespace().isEmpty() ? "Cluster" : "Namespaced")
                .putObject("names")
                .put("plural", words[0])
                .put("kind", object == null ? words[0] : Ref.text(object, "/kind"));
        return crd;
    }
}
