package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.kubemodel.Trees;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** The annotations in which autoscaling/v1 shows the fields that only v2 has. v2 never has them. */
public enum AutoscalerAnnotation {
    METRICS("metrics", "[]v1.MetricSpec"),
    CURRENT_METRICS("current-metrics", "[]v1.MetricStatus"),
    CONDITIONS("conditions", "[]v1.HorizontalPodAutoscalerCondition"),
    BEHAVIOR("behavior", "autoscaling.HorizontalPodAutoscalerBehavior");

    private static final String PREFIX = "autoscaling.alpha.kubernetes.io/";

    private final String key;
    private final String goType;

    AutoscalerAnnotation(String name, String goType) {
        this.key = PREFIX + name;
        this.goType = goType;
    }

    /** Its content; a missing node if it is absent or can't be read, which upstream ignores. */
    public JsonNode read(ObjectNode autoscaler) {
        JsonNode text = Trees.at(autoscaler, "metadata", "annotations", key);
        try {
            return text.isString()
                    ? EmbeddedTypes.read(
                            text.stringValue().getBytes(StandardCharsets.UTF_8), goType)
                    : MissingNode.getInstance();
        } catch (DecodeException e) {
            return MissingNode.getInstance();
        }
    }

    /** Sets it, unless the value is missing or empty. */
    public void write(ObjectNode autoscaler, @Nullable JsonNode value) {
        if (value != null && !value.isEmpty()) {
            Trees.child(Trees.child(autoscaler, "metadata"), "annotations")
                    .put(key, EmbeddedTypes.write(value, goType));
        }
    }

    /** Removes all of them, and two more that upstream reserves. */
    public static void dropAll(ObjectNode metadata) {
        if (metadata.get("annotations") instanceof ObjectNode annotations) {
            for (AutoscalerAnnotation each : values()) {
                annotations.remove(each.key);
            }
            annotations.remove(PREFIX + "scale-down-tolerance");
            annotations.remove(PREFIX + "scale-up-tolerance");
            if (annotations.isEmpty()) {
                metadata.remove("annotations");
            }
        }
    }
}
