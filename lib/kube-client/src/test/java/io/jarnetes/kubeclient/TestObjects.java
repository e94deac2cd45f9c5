package io.jarnetes.kubeclient;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.AbstractConstruct;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Builds objects from short JSON with single quotes. */
public final class TestObjects {

    private TestObjects() {}

    /** An object of JSON text in which single quotes stand for double ones. */
    public static KubeObject object(String json) {
        return KubeObject.of(tree(json));
    }

    public static ObjectNode tree(String json) {
        return Json.parse(json.replace('\'', '"'));
    }

    /** Applies a merge patch to an object: a null deletes the field. */
    public static KubeObject with(KubeObject object, String json) {
        ObjectNode tree = object.copy();
        merge(tree, tree(json));
        return KubeObject.of(tree);
    }

    /** Applies a merge patch to an object: a null deletes the field. */
    public static KubeObject merged(KubeObject object, ObjectNode patch) {
        ObjectNode tree = object.copy();
        merge(tree, patch);
        return KubeObject.of(tree);
    }

    private static void merge(ObjectNode into, ObjectNode patch) {
        for (var entry : patch.properties()) {
            JsonNode value = entry.getValue();
            if (value.isNull()) {
                into.remove(entry.getKey());
            } else if (value instanceof ObjectNode object) {
                merge(into.withObjectProperty(entry.getKey()), object);
            } else {
                into.set(entry.getKey(), value);
            }
        }
    }

    /** A pod: running and ready unless told otherwise with {@link #with}. */
    public static KubeObject pod(String name) {
        return object(
                """
                {'apiVersion': 'v1', 'kind': 'Pod',
                 'metadata': {'namespace': 'ns', 'name': '%s', 'uid': 'uid-%s',
                   'resourceVersion': '1', 'creationTimestamp': '2026-01-01T00:00:00Z'},
                 'spec': {'nodeName': 'node-0', 'containers': [{'name': 'c', 'image': 'nginx'}]},
                 'status': {'phase': 'Running', 'podIP': '10.0.0.9', 'conditions': [
                   {'type': 'Ready', 'status': 'True',
                    'lastTransitionTime': '2026-01-01T00:00:01Z'}]}}
                """
                        .formatted(name, name));
    }

    /** An object written as YAML. */
    public static ObjectNode yaml(String text) {
        LoaderOptions options = new LoaderOptions();
        Object loaded = new Yaml(new Texts(options)).load(text);
        return (ObjectNode) Json.tree(loaded);
    }

    /** Keeps timestamps as text. */
    private static final class Texts extends SafeConstructor {

        Texts(LoaderOptions options) {
            super(options);
            yamlConstructors.put(
                    Tag.TIMESTAMP,
                    new AbstractConstruct() {
                        @Override
                        public Object construct(Node node) {
                            return ((ScalarNode) node).getValue();
                        }
                    });
        }
    }
}
