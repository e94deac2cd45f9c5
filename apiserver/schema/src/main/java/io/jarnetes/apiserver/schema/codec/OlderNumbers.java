package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.apiserver.schema.FieldSchema;
import io.jarnetes.apiserver.schema.FieldSchema.Shape;
import io.jarnetes.apiserver.schema.ScalarType;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.TypeSchema;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The protobuf numbers that meant another field in a removed version than in its successor. */
record OlderNumbers(String version) implements ProtoDecoder.Numbers {
    /**
     * A line has the older version, a type, and the older fields from a number on. A field is a
     * string unless its type is given.
     */
    private static final String TABLE =
            """
            v1beta1 IngressBackend 1 serviceName servicePort:INT_OR_STRING
            v1beta1 Endpoint 7 hints:discovery.v1.EndpointHints
            v1beta1 DaemonSetSpec 5 templateGeneration:INT64
            v1beta1 DeploymentSpec 8 rollbackTo:apps.v1beta1.RollbackConfig
            v1beta1 RollbackConfig 1 revision:INT64
            v1alpha1 PolicyRule 2 attributeRestrictions apiGroups[] resources[] resourceNames[] nonResourceURLs[]
            v1alpha1 Subject 2 apiVersion
            v1alpha1 RuntimeClass 2 spec:node.v1alpha1.RuntimeClassSpec
            v1alpha1 RuntimeClassSpec 1 runtimeHandler overhead:node.v1.Overhead \
            scheduling:node.v1.Scheduling
            v2beta1 ObjectMetricSource 1 target:autoscaling.v2.CrossVersionObjectReference \
            metricName targetValue:QUANTITY selector:LabelSelector averageValue:QUANTITY
            v2beta1 PodsMetricSource 1 metricName targetAverageValue:QUANTITY selector:LabelSelector
            v2beta1 ResourceMetricSource 2 targetAverageUtilization:INT32 targetAverageValue:QUANTITY
            v2beta1 ContainerResourceMetricSource 2 targetAverageUtilization:INT32 \
            targetAverageValue:QUANTITY container
            v2beta1 ExternalMetricSource 1 metricName metricSelector:LabelSelector \
            targetValue:QUANTITY targetAverageValue:QUANTITY
            v2beta1 ObjectMetricStatus 1 target:autoscaling.v2.CrossVersionObjectReference \
            metricName currentValue:QUANTITY selector:LabelSelector averageValue:QUANTITY
            v2beta1 PodsMetricStatus 1 metricName currentAverageValue:QUANTITY selector:LabelSelector
            v2beta1 ResourceMetricStatus 2 currentAverageUtilization:INT32 currentAverageValue:QUANTITY
            v2beta1 ContainerResourceMetricStatus 2 currentAverageUtilization:INT32 \
            currentAverageValue:QUANTITY container
            v2beta1 ExternalMetricStatus 1 metricName metricSelector:LabelSelector \
            currentValue:QUANTITY currentAverageValue:QUANTITY
            """;

    private record Place(String version, String type, int number) {}

    private static final Map<Place, FieldSchema> FIELDS = read();

    @Override
    public @Nullable FieldSchema field(TypeSchema type, int number) {
        FieldSchema older = FIELDS.get(new Place(version, type.goName(), number));
        return older == null ? type.numbered(number) : older;
    }

    /** A type without a successor has all its fields in the table. */
    @Override
    public TypeSchema message(Schema schema, String name) {
        return schema.type(name).orElseGet(() -> TypeSchema.custom(name, false, List.of()));
    }

    private static Map<Place, FieldSchema> read() {
        Map<Place, FieldSchema> fields = new HashMap<>();
        for (String line : TABLE.lines().toList()) {
            String[] words = line.split(" ", -1);
            int number = Integer.parseInt(words[2]);
            for (int i = 3; i < words.length; i++) {
                fields.put(new Place(words[0], words[1], number++), parse(words[i]));
            }
        }
        return Map.copyOf(fields);
    }

    private static FieldSchema parse(String word) {
        String[] parts = word.replace("[]", "").split(":", -1);
        Shape shape = word.endsWith("[]") ? Shape.LIST : Shape.SINGLE;
        String type = parts.length > 1 ? parts[1] : "STRING";
        if (type.matches("[A-Z0-9_]+")) {
            return FieldSchema.custom(parts[0], shape, ScalarType.valueOf(type), "");
        }
        String folder =
                type.contains(".") ? "io.k8s.api." : "io.k8s.apimachinery.pkg.apis.meta.v1.";
        return FieldSchema.custom(parts[0], shape, ScalarType.OBJECT, folder + type);
    }
}
