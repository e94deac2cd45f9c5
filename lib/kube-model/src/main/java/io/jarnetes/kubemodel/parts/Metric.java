package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A metric that an autoscaler follows. It has exactly one source, which its type names. */
public record Metric(JsonNode tree) {

    /** Resource, ContainerResource, Pods, Object or External. */
    public String type() {
        return Trees.text(tree, "type");
    }

    /** Such as cpu, for the types Resource and ContainerResource. */
    public String resourceName() {
        return Trees.text(field("name", "resource", "containerResource"));
    }

    /** Empty unless the type is ContainerResource. */
    public String containerName() {
        return Trees.text(tree, "containerResource", "container");
    }

    /** For the types Pods, Object and External. */
    public String name() {
        return Trees.text(identifier(), "name");
    }

    /** Selects among the series that have the {@link #name}. */
    public JsonNode selector() {
        return identifier().path("selector");
    }

    public String objectApiVersion() {
        return Trees.text(tree, "object", "describedObject", "apiVersion");
    }

    public String objectKind() {
        return Trees.text(tree, "object", "describedObject", "kind");
    }

    public String objectName() {
        return Trees.text(tree, "object", "describedObject", "name");
    }

    /** Utilization, Value or AverageValue. */
    public String targetType() {
        return Trees.text(target(), "type");
    }

    /** In percent of the requests; zero if it isn't set. */
    public int targetUtilization() {
        return Trees.integer(target(), 0, "averageUtilization");
    }

    /** Zero if it isn't set. */
    public Quantity targetValue() {
        return Quantity.at(target(), "value");
    }

    /** For each pod; zero if it isn't set. */
    public Quantity targetAverage() {
        return Quantity.at(target(), "averageValue");
    }

    private JsonNode identifier() {
        return field("metric", "pods", "object", "external");
    }

    private JsonNode target() {
        return field("target", "resource", "containerResource", "pods", "object", "external");
    }

    private JsonNode field(String name, String... sources) {
        return Stream.of(sources)
                .map(source -> Trees.at(tree, source, name))
                .reduce((found, next) -> found.isMissingNode() ? next : found)
                .orElseThrow();
    }
}
