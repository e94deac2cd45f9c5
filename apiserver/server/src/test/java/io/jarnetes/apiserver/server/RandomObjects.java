package io.jarnetes.apiserver.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.schema.FieldSchema;
import io.jarnetes.apiserver.schema.FieldSchema.Shape;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ScalarType;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.TypeSchema;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.kubemodel.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Generates objects of a built-in kind. A wholly random object would never be valid, so it starts
 * from a valid one, and sets one field of the schema at a time.
 */
final class RandomObjects {
    private static final Path KINDS = Path.of("src/test/testdata/generated/kinds.txt");

    /** These name the object, or are the server's to set. */
    private static final Set<String> FIXED = Set.of("name", "namespace", "uid", "resourceVersion");

    private static final List<String> KEYS =
            List.of("a", "a", "cpu", "memory", "storage", "a.io/b", "hugepages-2Mi");

    /** Annotations whose text the server parses. */
    private static final List<String> ANNOTATIONS =
            List.of(
                    "autoscaling.alpha.kubernetes.io/conditions [{'type':@,'lastTransitionTime':@}]",
                    "autoscaling.alpha.kubernetes.io/metrics [{'type':'Pods','pods':{'metricName':'a','targetAverageValue':@}}]",
                    "autoscaling.alpha.kubernetes.io/current-metrics [{'resource':{'currentAverageUtilization':@}}]",
                    "autoscaling.alpha.kubernetes.io/behavior {'ScaleUp':{'Tolerance':@}}",
                    "scheduler.alpha.kubernetes.io/tolerations [{'key':'a','effect':'NoExecute','tolerationSeconds':@}]",
                    "scheduler.alpha.kubernetes.io/taints [{'key':'a','effect':'NoExecute','timeAdded':@}]",
                    "scheduler.alpha.kubernetes.io/preferAvoidPods {'preferAvoidPods':[{'podSignature':@}]}",
                    "kubectl.kubernetes.io/last-applied-configuration {'metadata':@,'spec':@}",
                    "controller.kubernetes.io/pod-deletion-cost @",
                    "deprecated.daemonset.template.generation @");

    private final Schema schema;
    private final ResourceDefinition resource;
    private final ExtremeValues values;

    /** The paths to all scalars. A type is chosen first, or nearly all would be strings. */
    private final Map<ScalarType, List<List<FieldSchema>>> paths = new EnumMap<>(ScalarType.class);

    private final List<List<FieldSchema>> ofMetadata = new ArrayList<>();

    RandomObjects(Schema schema, ResourceDefinition resource, ExtremeValues values) {
        this.schema = schema;
        this.resource = resource;
        this.values = values;
        collect(schema.type(resource.gvk()).orElseThrow(), List.of());
    }

    private void collect(TypeSchema type, List<FieldSchema> above) {
        for (FieldSchema field : type.fields()) {
            List<FieldSchema> path = Stream.concat(above.stream(), Stream.of(field)).toList();
            boolean metadata = path.getFirst().name().equals("metadata");
            if (field.type() == ScalarType.OBJECT) {
                // A CRD's schema contains itself.
                if (above.stream().filter(each -> each.ref().equals(field.ref())).count() < 2) {
                    collect(schema.require(field.ref()), path);
                }
            } else if (metadata && (above.size() > 1 || !FIXED.contains(field.name()))) {
                ofMetadata.add(path);
            } else if (!metadata && field.number() + above.size() > 0) {
                paths.computeIfAbsent(field.type(), _ -> new ArrayList<>()).add(path);
            }
        }
    }

    ObjectNode valid(String name, long number) throws IOException {
        Map<String, String> lines = new HashMap<>();
        Files.readAllLines(KINDS)
                .forEach(line -> lines.put(line.split(" ", 2)[0], line.split(" ", 2)[1]));
        String text =
                Objects.requireNonNull(lines.get(resource.kind()), resource.kind())
                        .replace("TEMPLATE", Objects.requireNonNull(lines.get("TEMPLATE")))
                        .replace("POD", Objects.requireNonNull(lines.get("POD")))
                        .replace("NAME", name)
                        .replace("NUMBER", Long.toHexString(number));
        ObjectNode object = (ObjectNode) Yaml.read(("{" + text + "}").getBytes(UTF_8)).tree();
        Trees.child(object, "metadata").putIfAbsent("name", object.stringNode(name));
        return object.put("apiVersion", resource.gvk().apiVersion()).put("kind", resource.kind());
    }

    /** Sets one field to an extreme value. */
    void change(ObjectNode object) {
        if (values.oneIn(resource.kind().equals("HorizontalPodAutoscaler") ? 3 : 15)) {
            String[] words = values.any(ANNOTATIONS).split(" ");
            String value = ExtremeValues.body(values.of(values.any(List.of(ScalarType.values()))));
            object.withObject("/metadata/annotations")
                    .put(words[0], words[1].replace('\'', '"').replace("@", value));
            return;
        }
        List<FieldSchema> path =
                values.any(values.oneIn(8) ? ofMetadata : values.any(List.copyOf(paths.values())));
        ObjectNode parent = object;
        for (FieldSchema field : path.subList(0, path.size() - 1)) {
            JsonNode present = parent.path(field.name());
            JsonNode first =
                    field.shape() == Shape.SINGLE
                            ? present
                            : present.valueStream().findFirst().orElse(present);
            ObjectNode child =
                    first.isObject() && (field.shape() == Shape.SINGLE || !present.isEmpty())
                            ? (ObjectNode) first
                            : required(field);
            if (child != first) {
                set(parent, field, child);
            }
            parent = child;
        }
        set(parent, path.getLast(), values.of(path.getLast().type()));
    }

    /** A struct with plausible values in its required fields. */
    private ObjectNode required(FieldSchema of) {
        ObjectNode struct = Trees.object();
        for (FieldSchema field : schema.require(of.ref()).fields()) {
            if (field.required()) {
                JsonNode plausible =
                        switch (field.type()) {
                            case OBJECT -> required(field);
                            case STRING ->
                                    struct.stringNode(field.name().equals("status") ? "True" : "a");
                            case INT32, INT64, QUANTITY, INT_OR_STRING -> struct.numberNode(1);
                            default -> values.of(field.type());
                        };
                set(struct, field, plausible);
            }
        }
        return struct;
    }

    private void set(ObjectNode parent, FieldSchema field, JsonNode value) {
        ArrayNode list = Trees.array().add(value);
        switch (field.shape()) {
            case SINGLE -> parent.set(field.name(), value);
            case LIST -> parent.set(field.name(), list);
            case MAP -> Trees.child(parent, field.name()).set(values.any(KEYS), value);
            case MAP_OF_LISTS -> Trees.child(parent, field.name()).set(values.any(KEYS), list);
        }
    }
}
