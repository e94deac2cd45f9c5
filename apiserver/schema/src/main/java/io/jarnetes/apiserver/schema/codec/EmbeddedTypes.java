package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.apiserver.schema.FieldSchema;
import io.jarnetes.apiserver.schema.FieldSchema.ListType;
import io.jarnetes.apiserver.schema.FieldSchema.Presence;
import io.jarnetes.apiserver.schema.FieldSchema.Shape;
import io.jarnetes.apiserver.schema.ScalarType;
import io.jarnetes.apiserver.schema.TypeSchema;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.Trees;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The types of the JSON that upstream keeps inside annotations. No field refers to them, so the
 * schema doesn't have them. They are read with Go's own encoding/json, which matches names in any
 * case.
 */
public final class EmbeddedTypes {
    /**
     * A struct on each line, with its fields in Go's order. After a name, "?" omits a zero and "*"
     * a missing value; "!" writes null for a missing value. The type is a string unless it is
     * given, and so is one that has no line. Internal types have no JSON names, so theirs are Go's.
     */
    private static final String TABLE =
            """
            core.Toleration Key? Operator?:core.TolerationOperator Value? Effect?:core.TaintEffect \
            TolerationSeconds*:int64
            core.Taint Key? Value? Effect?:core.TaintEffect TimeAdded*:time
            v1.Toleration key? operator?:v1.TolerationOperator value? effect?:v1.TaintEffect \
            tolerationSeconds*:int64
            v1.AvoidPods preferAvoidPods?:[]v1.PreferAvoidPodsEntry
            v1.PreferAvoidPodsEntry podSignature:v1.PodSignature evictionTime:time reason? message?
            v1.PodSignature podController*:v1.OwnerReference
            v1.OwnerReference apiVersion kind name uid:types.UID controller*:bool \
            blockOwnerDeletion*:bool
            v1.LabelSelector matchLabels?:map matchExpressions?:[]v1.LabelSelectorRequirement
            v1.LabelSelectorRequirement key operator values?:[]string
            v1.CrossVersionObjectReference kind name apiVersion?
            v1.MetricSpec type object*:v1.ObjectMetricSource pods*:v1.PodsMetricSource \
            resource*:v1.ResourceMetricSource containerResource*:v1.ContainerResourceMetricSource \
            external*:v1.ExternalMetricSource
            v1.ObjectMetricSource target:v1.CrossVersionObjectReference metricName \
            targetValue:quantity selector*:v1.LabelSelector averageValue*:quantity
            v1.PodsMetricSource metricName targetAverageValue:quantity selector*:v1.LabelSelector
            v1.ResourceMetricSource name targetAverageUtilization*:int32 targetAverageValue*:quantity
            v1.ContainerResourceMetricSource name targetAverageUtilization*:int32 \
            targetAverageValue*:quantity container
            v1.ExternalMetricSource metricName metricSelector*:v1.LabelSelector \
            targetValue*:quantity targetAverageValue*:quantity
            v1.MetricStatus type object*:v1.ObjectMetricStatus pods*:v1.PodsMetricStatus \
            resource*:v1.ResourceMetricStatus containerResource*:v1.ContainerResourceMetricStatus \
            external*:v1.ExternalMetricStatus
            v1.ObjectMetricStatus target:v1.CrossVersionObjectReference metricName \
            currentValue:quantity selector*:v1.LabelSelector averageValue*:quantity
            v1.PodsMetricStatus metricName currentAverageValue:quantity selector*:v1.LabelSelector
            v1.ResourceMetricStatus name currentAverageUtilization*:int32 currentAverageValue:quantity
            v1.ContainerResourceMetricStatus name currentAverageUtilization*:int32 \
            currentAverageValue:quantity container
            v1.ExternalMetricStatus metricName metricSelector*:v1.LabelSelector \
            currentValue:quantity currentAverageValue*:quantity
            v1.HorizontalPodAutoscalerCondition type status lastTransitionTime:time reason? message?
            autoscaling.HorizontalPodAutoscalerBehavior ScaleUp!:autoscaling.HPAScalingRules \
            ScaleDown!:autoscaling.HPAScalingRules
            autoscaling.HPAScalingRules StabilizationWindowSeconds!:int32 SelectPolicy! \
            Policies:[]autoscaling.HPAScalingPolicy Tolerance!:quantity
            autoscaling.HPAScalingPolicy Type Value:int32 PeriodSeconds:int32
            """;

    private static final Map<String, List<String>> LINES =
            TABLE.lines()
                    .map(line -> Arrays.asList(line.split(" ")))
                    .collect(
                            Collectors.toUnmodifiableMap(
                                    List::getFirst, words -> words.subList(1, words.size())));

    private static final Map<String, TypeSchema> TYPES =
            LINES.keySet().stream()
                    .collect(Collectors.toUnmodifiableMap(name -> name, EmbeddedTypes::struct));

    /** Stands for the struct around a whole document. */
    private static final TypeSchema OUTSIDE = TypeSchema.custom("", false, List.of());

    private EmbeddedTypes() {}

    /**
     * Reads JSON as Go does. The names of fields in the result are those of the API.
     *
     * @param goType a struct of the table or a slice of one, such as {@code []core.Taint}
     * @throws DecodeException with Go's text
     */
    public static JsonNode read(byte[] json, String goType) throws DecodeException {
        JsonNode typed = convert(RawTree.read(json, MediaType.JSON).tree(), goType);
        return goType.contains("v1.") ? typed : withApiNames(typed);
    }

    /** The text that Go writes for a tree that fits the type. */
    public static String write(JsonNode tree, String goType) {
        try {
            return GoJson.text(convert(tree, goType));
        } catch (DecodeException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static JsonNode convert(JsonNode tree, String goType) throws DecodeException {
        Converter converter =
                new Converter(
                        name -> Objects.requireNonNull(TYPES.get(name), name),
                        new Problems(),
                        true,
                        false);
        return tree.isNull() ? tree : converter.field(OUTSIDE, field(":" + goType), tree);
    }

    private static JsonNode withApiNames(JsonNode node) {
        if (node instanceof ArrayNode) {
            return Trees.array().addAll(Trees.all(node, EmbeddedTypes::withApiNames));
        }
        if (!node.isObject()) {
            return node;
        }
        ObjectNode renamed = Trees.object();
        node.forEachEntry((name, value) ->
                renamed.set(
                        Character.toLowerCase(name.charAt(0)) + name.substring(1),
                        withApiNames(value)));
        return renamed;
    }

    private static TypeSchema struct(String name) {
        return TypeSchema.custom(
                name,
                false,
                LINES.getOrDefault(name, List.of()).stream().map(EmbeddedTypes::field).toList());
    }

    private static FieldSchema field(String word) {
        String[] parts = word.split(":");
        String name = parts[0].replaceFirst("[?*!]$", "");
        Presence presence =
                switch (parts[0].substring(name.length())) {
                    case "?" -> Presence.OMIT_ZERO;
                    case "*" -> Presence.POINTER;
                    case "!" -> Presence.NULLABLE;
                    default -> Presence.ALWAYS;
                };
        String declared = parts.length > 1 ? parts[1] : "string";
        String ref = declared.replace("[]", "");
        Shape shape =
                declared.startsWith("[]")
                        ? Shape.LIST
                        : ref.equals("map") ? Shape.MAP : Shape.SINGLE;
        ScalarType type =
                switch (ref) {
                    case "bool" -> ScalarType.BOOLEAN;
                    case "int32" -> ScalarType.INT32;
                    case "int64" -> ScalarType.INT64;
                    case "time" -> ScalarType.TIME;
                    case "quantity" -> ScalarType.QUANTITY;
                    default -> LINES.containsKey(ref) ? ScalarType.OBJECT : ScalarType.STRING;
                };
        return new FieldSchema(
                name,
                shape,
                type,
                ref,
                0,
                false,
                presence,
                ListType.NONE,
                List.of(),
                FieldSchema.MapType.NONE,
                List.of(),
                null,
                null);
    }
}
