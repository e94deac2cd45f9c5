package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.apiserver.schema.FieldSchema;
import io.jarnetes.apiserver.schema.FieldSchema.Shape;
import io.jarnetes.apiserver.schema.ScalarType;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.TypeSchema;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The protobuf numbers of versions for which the schema has none, or only those of a successor. */
record OlderNumbers(String version) implements ProtoDecoder.Numbers {
    /**
     * A line has versions, a type, and its fields from a number on. A field without a type has the
     * schema's, or else is a string.
     */
    private static final String TABLE =
            """
            v1beta1 IngressBackend 1 serviceName servicePort:INT_OR_STRING
            v1beta1 Endpoint 7 hints
            v1beta1 DaemonSetSpec 5 templateGeneration:INT64
            v1beta1 DeploymentSpec 8 rollbackTo:apps.v1beta1.RollbackConfig
            v1beta1 RollbackConfig 1 revision:INT64
            v1beta1 Device 2 basic:resource.v1beta1.BasicDevice
            v1beta1 BasicDevice 1 attributes capacity consumesCounters nodeName nodeSelector allNodes \
            taints bindsToNode bindingConditions bindingFailureConditions allowMultipleAllocations
            v1beta1 BasicDevice 14 nodeAllocatableResources
            v1beta1 DeviceRequest 2 deviceClassName selectors:resource.v1.DeviceSelector[] \
            allocationMode count:INT64 adminAccess:BOOLEAN firstAvailable \
            tolerations:resource.v1.DeviceToleration[] capacity:resource.v1.CapacityRequirements \
            derivedAttributes:resource.v1.DeviceDerivedAttribute[]
            v1beta1 DeviceSubRequest 7 tolerations capacity derivedAttributes
            v1alpha2,v1beta1 LeaseCandidate 1 metadata spec
            v1alpha2,v1beta1 LeaseCandidateSpec 1 leaseName pingTime renewTime binaryVersion \
            emulationVersion strategy
            v1alpha1 GroupResource 2 version resource
            v1alpha1 StorageVersionMigrationStatus 1 conditions:storagemigration.MigrationCondition[]
            v1alpha1 MigrationCondition 1 type status lastTransitionTime:TIME reason message
            v1alpha1 PolicyRule 2 attributeRestrictions apiGroups resources resourceNames nonResourceURLs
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

    private static final Map<Place, String> FIELDS = read();

    @Override
    public @Nullable FieldSchema field(TypeSchema type, int number) {
        String older = FIELDS.get(new Place(version, type.goName(), number));
        return older == null
                ? type.numbered(number)
                : Objects.requireNonNullElseGet(type.field(older), () -> parse(older));
    }

    /** A type without numbers has those of v1, or else all its fields are in the table. */
    @Override
    public TypeSchema message(Schema schema, String name) {
        return schema.type(name)
                .filter(TypeSchema::protobuf)
                .or(() -> schema.type(name.replace(version, "v1")))
                .or(() -> schema.type(name))
                .orElseGet(() -> TypeSchema.custom(name, false, List.of()));
    }

    private static Map<Place, String> read() {
        Map<Place, String> fields = new HashMap<>();
        for (String line : TABLE.lines().toList()) {
            String[] words = line.split(" ", -1);
            int number = Integer.parseInt(words[2]);
            for (int i = 3; i < words.length; i++) {
                for (String version : words[0].split(",", -1)) {
                    fields.put(new Place(version, words[1], number + i - 3), words[i]);
                }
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
