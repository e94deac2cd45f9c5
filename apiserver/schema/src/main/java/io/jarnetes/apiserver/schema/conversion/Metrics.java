package io.jarnetes.apiserver.schema.conversion;

import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** An autoscaler's metrics between v2 and the flatter form that v1's annotations have. */
enum Metrics {
    /** Those of the spec. */
    TARGET,
    /** Those of the status. */
    CURRENT;

    private static final List<String> SOURCES =
            List.of("object", "pods", "resource", "containerResource", "external");

    /** The field of a v2 source that has the amounts; v1's names for them begin with it. */
    String field() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Where v2 has the fields of a v1 source. The types drop those that a source doesn't have. */
    private Map<String, String> places(String source) {
        boolean object = source.equals("object");
        return Map.of(
                "name",
                "name",
                "container",
                "container",
                "target",
                "describedObject",
                "metricName",
                "metric/name",
                source.equals("external") ? "metricSelector" : "selector",
                "metric/selector",
                field() + "Value",
                field() + "/value",
                object ? "averageValue" : field() + "AverageValue",
                field() + "/averageValue",
                field() + "AverageUtilization",
                field() + "/averageUtilization");
    }

    ObjectNode toV1(JsonNode metric) {
        ObjectNode flat = Trees.object().put("type", Trees.text(metric, "type"));
        for (String source : SOURCES) {
            if (metric.get(source) instanceof ObjectNode from) {
                ObjectNode to = flat.putObject(source);
                places(source)
                        .forEach((name, place) -> to.set(name, Trees.find(from, place.split("/"))));
            }
        }
        return flat;
    }

    ObjectNode toV2(JsonNode flat) {
        ObjectNode metric = Trees.object().put("type", Trees.text(flat, "type"));
        for (String source : SOURCES) {
            if (flat.get(source) instanceof ObjectNode from) {
                ObjectNode to = metric.putObject(source);
                places(source)
                        .forEach((name, place) -> {
                            String[] path = place.split("/");
                            if (from.has(name)) {
                                (path.length == 1 ? to : Trees.child(to, path[0]))
                                        .set(path[path.length - 1], from.get(name));
                            }
                        });
                if (this == TARGET) {
                    nameType(source, Trees.child(to, field()));
                }
            }
        }
        return metric;
    }

    /** v1 has no type of a target: it follows from the amounts that are set. */
    private static void nameType(String source, ObjectNode target) {
        boolean total = source.equals("object") ? !target.has("averageValue") : target.has("value");
        if (!total && Trees.text(target, "value").equals("0")) {
            // v1 can't leave out the value of an object's metric.
            target.remove("value");
        }
        target.put(
                "type",
                total
                        ? "Value"
                        : target.has("averageUtilization") ? "Utilization" : "AverageValue");
    }
}
