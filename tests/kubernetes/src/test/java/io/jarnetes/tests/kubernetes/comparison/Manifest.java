package io.jarnetes.tests.kubernetes.comparison;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Subresource;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.kubemodel.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An object as its author wrote it, with the placeholders that {@code objects.yaml} explains.
 *
 * @param path of its collection
 * @param subresources those to which the whole object can be written
 * @param object never changed
 */
record Manifest(String path, List<String> subresources, ObjectNode object) {

    /** Without the versions that upstream has removed. */
    static List<Manifest> builtIn() throws IOException, YamlException {
        byte[] text = Files.readAllBytes(Path.of("src/test/testdata/comparison/objects.yaml"));
        return Trees.objects(Yaml.read(text).tree(), "objects").stream()
                .filter(object -> ResourceTable.removed(resource(object)) == Integer.MAX_VALUE)
                .map(Manifest::of)
                .toList();
    }

    private static Manifest of(ObjectNode shared) {
        ObjectNode object = shared.deepCopy();
        Trees.child(object, "metadata").putIfAbsent("name", object.stringNode("NAME"));
        ResourceDefinition resource = resource(object);
        String path =
                (resource.group().isEmpty() ? "/api/" : "/apis/")
                        + resource.gvk().apiVersion()
                        + (resource.namespaced() ? "/namespaces/SPACE/" : "/")
                        + resource.plural();
        List<String> subresources =
                resource.subresources().stream()
                        .filter(each -> each.kind().equals(resource.gvk()))
                        .filter(each -> each.verbs().contains("update"))
                        .map(Subresource::name)
                        .toList();
        return new Manifest(path, subresources, object);
    }

    static ResourceDefinition resource(JsonNode object) {
        return ResourceTable.known().find(GroupVersionKind.of(object)).orElseThrow();
    }

    String kind() {
        return Trees.text(object, "kind");
    }

    /** Each kind has its own, so that a quota or LimitRange doesn't affect the others. */
    String namespace() {
        return kind().toLowerCase(Locale.ROOT);
    }

    Manifest with(ObjectNode other) {
        return new Manifest(path, subresources, other);
    }

    /** Only the fields that name the object. */
    ObjectNode identity() {
        ObjectNode identity = Trees.object().setAll(object).retain("apiVersion", "kind");
        identity.putObject("metadata").put("name", Trees.name(object));
        return identity;
    }
}
