package io.jarnetes.apiserver.server.registry.autoscaling;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.pods.PodParts;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** HorizontalPodAutoscalers, as {@code autoscaling/v2} has them. */
public final class HorizontalPodAutoscalers implements Strategy {

    public static final Declaration KIND =
            Declaration.of("autoscaling", "horizontalpodautoscalers")
                    .generation(Generation.SPEC)
                    .strategy(_ -> new HorizontalPodAutoscalers());

    private static final int MAX_WINDOW_SECONDS = 3600;
    private static final int MAX_PERIOD_SECONDS = 1800;
    private static final List<String> METRICS =
            List.of("ContainerResource", "External", "Object", "Pods", "Resource");

    /** The sources of a metric, in the order in which upstream checks them. */
    private static final List<String> SOURCES =
            List.of("object", "external", "pods", "resource", "containerResource");

    private HorizontalPodAutoscalers() {}

    @Override
    public void validate(Field autoscaler) {
        Field spec = autoscaler.at("spec");
        Field least = spec.at("minReplicas");
        Field most = spec.at("maxReplicas");
        if (least.set() && most.number() < least.number()) {
            most.invalidNumber("must be greater than or equal to `minReplicas`");
        }
        Field target = spec.at("scaleTargetRef");
        reference(target, target.at("kind").text().equals("ReplicationController"));
        spec.at("metrics").items().forEach(HorizontalPodAutoscalers::metric);
        boolean scalesFromOutside =
                spec.at("metrics").items().stream()
                        .map(each -> each.at("type").text())
                        .anyMatch(type -> type.equals("Object") || type.equals("External"));
        if (least.set() && least.number() == 0 && !scalesFromOutside) {
            spec.at("metrics")
                    .forbidden(
                            "must specify at least one Object or External metric to support scaling"
                                    + " to zero replicas");
        }
        spec.at("behavior").at("scaleUp").whenSet(HorizontalPodAutoscalers::scaling);
        spec.at("behavior").at("scaleDown").whenSet(HorizontalPodAutoscalers::scaling);
    }

    private static void reference(Field reference, boolean groupMayBeEmpty) {
        reference.at("kind").needed(text -> NameRules.pathSegment(text, false));
        reference.at("name").needed(text -> NameRules.pathSegment(text, false));
        Field version = reference.at("apiVersion");
        String[] parts = version.text().split("/", -1);
        if (parts.length > 2) {
            version.invalid("unexpected GroupVersion string: " + version.text());
        } else if (!groupMayBeEmpty && (parts.length < 2 || parts[0].isEmpty())) {
            version.invalidText("apiVersion must specify API group");
        }
    }

    private static void metric(Field metric) {
        Field type = metric.at("type");
        if (type.empty()) {
            type.required("must specify a metric source type");
        }
        type.alwaysOneOf(METRICS);
        String expected =
                METRICS.contains(type.text())
                        ? Character.toLowerCase(type.text().charAt(0)) + type.text().substring(1)
                        : "";
        List<String> present = metric.setAmong(SOURCES);
        if (!present.isEmpty()) {
            source(present.getFirst(), metric.at(present.getFirst()));
        }
        if (!expected.isEmpty() && !present.contains(expected)) {
            metric.at(expected).required("must populate information for the given metric source");
        }
        // Upstream checks this twice, so the error appears twice.
        type.alwaysOneOf(METRICS);
        for (String source : present) {
            if (present.size() > 1 && !source.equals(expected)) {
                metric.at(source).forbidden("must populate the given metric source only");
            }
        }
    }

    private static void source(String kind, Field source) {
        Field value = source.at("target").at("value");
        Field average = source.at("target").at("averageValue");
        switch (kind) {
            case "object" -> {
                reference(source.at("describedObject"), true);
                measured(source);
                if (!average.set() && !value.set()) {
                    average.required("must set either a target value or averageValue");
                }
            }
            case "external" -> {
                measured(source);
                if (average.set()) {
                    value.forbiddenIfSet(
                            "may not set both a target value for metric and a per-pod target");
                } else if (!value.set()) {
                    average.required(
                            "must set either a target value for metric or a per-pod target");
                }
            }
            case "pods" -> {
                measured(source);
                if (!average.set()) {
                    average.required("must specify a positive target averageValue");
                }
            }
            default -> resource(kind, source);
        }
    }

    private static void resource(String kind, Field source) {
        Field name = source.at("name");
        boolean ofContainer = kind.equals("containerResource");
        if (name.empty()) {
            name.required("must specify a resource name");
        } else if (ofContainer) {
            PodParts.containerResource(name.text(), name);
        }
        if (ofContainer && source.at("container").empty()) {
            source.at("container").required("must specify a container");
        } else if (ofContainer) {
            source.at("container").follows(NameRules::dns1123Label);
        }
        target(source.at("target"));
        Field used = source.at("target").at("averageUtilization");
        Field value = source.at("target").at("averageValue");
        if (!used.set() && !value.set()) {
            used.required("must set either a target raw value or a target utilization");
        } else if (used.set() && value.set()) {
            value.forbidden("may not set both a target raw value and a target utilization");
        }
    }

    private static void measured(Field source) {
        Field name = source.at("metric").at("name");
        if (name.empty()) {
            name.required("must specify a metric name");
        } else {
            name.follows(text -> NameRules.pathSegment(text, false));
        }
        target(source.at("target"));
    }

    private static void target(Field target) {
        Field type = target.at("type");
        if (type.empty()) {
            type.required("must specify a metric target type");
        }
        if (!List.of("Utilization", "Value", "AverageValue").contains(type.text())) {
            type.invalidText("must be either Utilization, Value, or AverageValue");
        }
        positive(target.at("value"));
        positive(target.at("averageValue"));
        Field used = target.at("averageUtilization");
        if (used.set() && used.number() < 1) {
            used.invalid("must be greater than 0");
        }
    }

    private static void positive(Field amount) {
        Quantity quantity = amount.quantity();
        if (quantity != null && quantity.compareTo(Quantity.ZERO) <= 0) {
            amount.invalid("must be positive");
        }
    }

    private static void scaling(Field rules) {
        Field window = rules.at("stabilizationWindowSeconds");
        if (window.number() < 0) {
            window.invalid("must be greater than or equal to zero");
        } else if (window.number() > MAX_WINDOW_SECONDS) {
            window.invalid("must be less than or equal to " + MAX_WINDOW_SECONDS);
        }
        rules.at("selectPolicy").optionalOneOf(List.of("Disabled", "Max", "Min"));
        if (rules.at("policies").empty()) {
            rules.at("policies").required("must specify at least one Policy");
        }
        rules.at("policies").items().forEach(HorizontalPodAutoscalers::policy);
        Quantity tolerance = rules.at("tolerance").quantity();
        if (tolerance != null && tolerance.compareTo(Quantity.ZERO) < 0) {
            rules.at("tolerance").invalid(Field.NEGATIVE);
        }
    }

    private static void policy(Field policy) {
        policy.at("type").alwaysOneOf(List.of("Percent", "Pods"));
        Field period = policy.at("periodSeconds");
        for (Field number : List.of(policy.at("value"), period)) {
            if (number.number() <= 0) {
                number.invalidNumber("must be greater than zero");
            }
        }
        if (period.number() > MAX_PERIOD_SECONDS) {
            period.invalid("must be less than or equal to " + MAX_PERIOD_SECONDS);
        }
    }

    @Override
    public void validateStatusUpdate(Field autoscaler, ObjectNode old) {
        autoscaler
                .at("status")
                .at("conditions")
                .items()
                .forEach(each -> each.at("observedGeneration").nonNegative());
        autoscaler.at("status").at("currentReplicas").nonNegative();
        autoscaler.at("status").at("desiredReplicas").nonNegative();
    }
}
