package io.jarnetes.apiserver.server.aggregation;

import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.metrics.Metrics.Counter;
import io.jarnetes.base.metrics.Metrics.Family;
import io.jarnetes.base.metrics.Metrics.Gauge;
import io.jarnetes.kubemodel.Trees;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Which APIServices are unavailable, and how often they became so. Used by one thread. */
final class AvailabilityMetrics {

    private final Family<Gauge> unavailable;
    private final Family<Counter> outages;
    private final Set<String> available = new HashSet<>();

    AvailabilityMetrics(Metrics metrics) {
        unavailable =
                metrics.gauges(
                        "aggregator_unavailable_apiservice",
                        "[ALPHA] 1 for an APIService that is unavailable, otherwise 0.",
                        "name");
        outages =
                metrics.counters(
                        "aggregator_unavailable_apiservice_total",
                        "[ALPHA] How often an available APIService became unavailable.",
                        "name",
                        "reason");
    }

    void put(String name, ObjectNode service) {
        JsonNode condition = RemoteApi.availability(service);
        if (Trees.text(condition, "status").equals("True")) {
            available.add(name);
        } else if (available.remove(name)) {
            String reason = condition.isEmpty() ? "UnknownReason" : Trees.text(condition, "reason");
            outages.with(name, reason).inc();
        }
        unavailable.with(name).set(available.contains(name) ? 0 : 1);
    }

    /** Forgets the APIServices that were deleted. */
    void removeIf(Predicate<String> deleted) {
        available.removeIf(deleted);
        unavailable.removeIf(label -> deleted.test(label.apply("name")));
        outages.removeIf(label -> deleted.test(label.apply("name")));
    }
}
