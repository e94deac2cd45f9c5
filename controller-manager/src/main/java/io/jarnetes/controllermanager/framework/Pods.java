package io.jarnetes.controllermanager.framework;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.OwnerReference;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Creates pods from templates, and finds out when pods become available. */
public final class Pods {

    private Pods() {}

    /**
     * A pod from a template, with a generated name.
     *
     * @param template a PodTemplateSpec
     * @param parent the object whose name the pod's name begins with
     */
    public static ObjectNode fromTemplate(
            JsonNode template, String parent, @Nullable OwnerReference controller) {
        ObjectNode metadata = Trees.object();
        for (String field : new String[] {"labels", "annotations", "finalizers"}) {
            JsonNode value = Trees.at(template, "metadata", field);
            if (!value.isEmpty()) {
                metadata.set(field, value.deepCopy());
            }
        }
        metadata.put("generateName", parent + "-");
        if (controller != null) {
            metadata.withArrayProperty("ownerReferences").add(controller.tree());
        }
        return Json.of("metadata", metadata, "spec", template.path("spec").deepCopy());
    }

    /**
     * The time until the next of the ready pods counts as available; empty if none waits for that.
     */
    public static Optional<Duration> nextAvailable(
            List<Pod> pods, int minReadySeconds, Instant now) {
        if (minReadySeconds == 0) {
            return Optional.empty();
        }
        return pods.stream()
                .flatMap(pod -> pod.readySince().stream())
                .map(since -> Duration.between(now, since.plusSeconds(minReadySeconds)))
                .filter(Duration::isPositive)
                .min(Comparator.naturalOrder());
    }
}
