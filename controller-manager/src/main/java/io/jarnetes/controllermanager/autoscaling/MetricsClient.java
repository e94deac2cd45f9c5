package io.jarnetes.controllermanager.autoscaling;

import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.parts.Metric;
import io.jarnetes.text.GoDuration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** Reads the resource, custom and external metrics APIs. All values are in thousandths. */
final class MetricsClient {

    private static final String CUSTOM = "custom.metrics.k8s.io";
    private static final List<String> CUSTOM_VERSIONS = List.of("v1beta2", "v1beta1");
    private static final Resource POD_METRICS =
            new Resource("metrics.k8s.io", "v1beta1", "pods", "PodMetrics", true);

    private final Function<String, JsonNode> get;
    private final Kinds kinds;

    /**
     * @param get reads a path of the API server, or throws an {@link ApiException}
     */
    MetricsClient(Function<String, JsonNode> get, Kinds kinds) {
        this.get = get;
        this.kinds = kinds;
    }

    /** The usage of a resource by the name of the pod. Pods with incomplete data are left out. */
    Map<String, Sample> resource(Metric metric, String namespace, LabelSelector pods)
            throws MetricException {
        String name = metric.resourceName();
        String only = metric.containerName();
        String path = with(POD_METRICS.path(namespace), "labelSelector", pods);
        Map<String, Sample> samples = new HashMap<>();
        try {
            for (JsonNode pod : items("resource", POD_METRICS, path)) {
                List<JsonNode> usages =
                        Trees.items(pod, "containers").stream()
                                .filter(one ->
                                        only.isEmpty() || Trees.text(one, "name").equals(only))
                                .map(one -> Trees.at(one, "usage", name))
                                .toList();
                if (!usages.isEmpty() && usages.stream().noneMatch(JsonNode::isMissingNode)) {
                    samples.put(Trees.name(pod), new Sample(sum(usages), since(pod)));
                }
            }
        } catch (MetricException e) {
            throw new MetricException("unable to get metrics for resource " + name + ": ", e);
        }
        return samples;
    }

    /** A custom metric by the name of the pod. */
    Map<String, Sample> pods(Metric metric, String namespace, LabelSelector pods)
            throws MetricException {
        Map<String, Sample> samples = new HashMap<>();
        try {
            Resource api = custom("pods");
            String path =
                    with(
                            api.path(namespace, "*", Resource.escape(metric.name())),
                            "labelSelector",
                            pods);
            for (JsonNode item :
                    items("custom", api, with(path, "metricLabelSelector", series(metric)))) {
                samples.put(
                        Trees.text(item, "describedObject", "name"),
                        new Sample(millis(item.path("value")), Instant.EPOCH));
            }
        } catch (MetricException e) {
            throw new MetricException("unable to get metric " + metric.name() + ": ", e);
        }
        return samples;
    }

    /** A custom metric of one object. */
    double object(Metric metric, String namespace) throws MetricException {
        try {
            Resource described = kinds.resource(metric.objectApiVersion(), metric.objectKind());
            // Whichever Namespace it names, an autoscaler sees only the metrics of its own.
            boolean own = described.equals(Resource.NAMESPACES);
            Resource api = custom(own ? "metrics" : described.groupResource());
            String path =
                    own
                            ? api.path(namespace, metric.name())
                            : api.path(
                                    namespace, metric.objectName(), Resource.escape(metric.name()));
            List<JsonNode> items =
                    items("custom", api, with(path, "metricLabelSelector", series(metric)));
            if (items.size() > 1) {
                throw new MetricException(
                        unable("custom")
                                + "the custom metrics API server returned "
                                + items.size()
                                + " results when we asked for exactly one");
            }
            return millis(items.getFirst().path("value"));
        } catch (MetricException | ApiException e) {
            throw new MetricException(
                    "unable to get metric %s: %s on %s %s/"
                            .formatted(
                                    metric.name(),
                                    metric.objectKind(),
                                    namespace,
                                    metric.objectName()),
                    e);
        }
    }

    /** The sum of the selected series of an external metric. */
    double external(Metric metric, String namespace) throws MetricException {
        // Upstream's client writes the names of all resources in lower case.
        String plural = Resource.escape(metric.name().toLowerCase(Locale.ROOT));
        Resource api = new Resource("external.metrics.k8s.io", "v1beta1", plural, "", true);
        try {
            String path = with(api.path(namespace), "labelSelector", series(metric));
            return sum(
                    items("external", api, path).stream().map(item -> item.path("value")).toList());
        } catch (MetricException e) {
            throw new MetricException(
                    "unable to get external metric %s/%s/%s: "
                            .formatted(namespace, metric.name(), selectorText(metric)),
                    e);
        }
    }

    /** The metric's selector as upstream's messages show it. */
    static String selectorText(Metric metric) {
        return metric.selector().isObject() ? LabelSelector.goText(metric.selector()) : "nil";
    }

    private Resource custom(String plural) throws MetricException {
        try {
            for (JsonNode group : Trees.items(get.apply("/apis"), "groups")) {
                for (JsonNode served : group.path("versions")) {
                    String version = Trees.text(served, "version");
                    if (Trees.text(group, "name").equals(CUSTOM)
                            && CUSTOM_VERSIONS.contains(version)) {
                        return new Resource(CUSTOM, version, plural, "", true);
                    }
                }
            }
        } catch (ApiException e) {
            throw new MetricException(unable("custom"), e);
        }
        throw new MetricException(
                unable("custom") + "no custom metrics API (" + CUSTOM + ") registered");
    }

    private List<JsonNode> items(String type, Resource api, String path) throws MetricException {
        List<JsonNode> items;
        try {
            items = Trees.items(get.apply(path), "items");
        } catch (ApiException e) {
            throw new MetricException(unable(type) + explain(e, api));
        }
        if (items.isEmpty()) {
            throw new MetricException("no metrics returned from " + type + " metrics API");
        }
        return items;
    }

    /** Upstream's client has words of its own for answers that aren't a Status. */
    private static String explain(ApiException failure, Resource api) {
        String request = " (get " + api.groupResource() + ")";
        return switch (failure.status().has("kind") ? 0 : failure.code()) {
            case 404 -> "the server could not find the requested resource" + request;
            case 503 -> "the server is currently unable to handle the request" + request;
            default -> String.valueOf(failure.getMessage());
        };
    }

    private static String unable(String type) {
        return "unable to fetch metrics from " + type + " metrics API: ";
    }

    private static LabelSelector series(Metric metric) throws MetricException {
        if (!metric.selector().isObject()) {
            return LabelSelector.EVERYTHING;
        }
        LabelSelector selector = LabelSelector.of(metric.selector());
        if (selector.nothing()) {
            throw new MetricException("invalid selector " + selectorText(metric));
        }
        return selector;
    }

    private static String with(String path, String parameter, LabelSelector selector) {
        String separator = path.contains("?") ? "&" : "?";
        return selector.isEverything()
                ? path
                : path + separator + parameter + "=" + Resource.escape(selector.toString());
    }

    private static double sum(List<JsonNode> values) throws MetricException {
        double sum = 0;
        for (JsonNode value : values) {
            sum += millis(value);
        }
        return sum;
    }

    private static double millis(JsonNode value) throws MetricException {
        try {
            return Sample.millis(Quantity.parse(Trees.scalar(value)));
        } catch (NumberFormatException e) {
            throw new MetricException("invalid value: ", e);
        }
    }

    private static Instant since(JsonNode pod) throws MetricException {
        String window = Trees.text(pod, "window");
        Instant end = KubeObject.time(pod.path("timestamp")).orElse(Instant.EPOCH);
        try {
            return window.isEmpty() ? end : end.minus(GoDuration.parse(window));
        } catch (IllegalArgumentException e) {
            throw new MetricException("invalid window: ", e);
        }
    }
}
