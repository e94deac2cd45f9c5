package io.jarnetes.apiserver.server.http;

import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.apiserver.server.registry.ServedResources;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.metrics.Metrics.Counter;
import io.jarnetes.base.metrics.Metrics.Family;
import io.jarnetes.base.metrics.Metrics.Histogram;
import jakarta.inject.Inject;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Upstream's metrics of requests, by upstream's names and labels.
 *
 * <p>Only resources that are served get series of their own; otherwise anybody could create series
 * without end. Those of deleted CRDs are dropped when enough new ones have come.
 */
public final class RequestMetrics {

    private static final double[] SECONDS = {
        0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30,
        45, 60
    };
    private static final List<String> LABELS =
            List.of("group", "resource", "scope", "subresource", "verb", "version");
    private static final String COMPONENT = "apiserver";
    private static final Set<String> METHODS = Set.of("POST", "PUT", "PATCH", "DELETE", "OPTIONS");
    private static final Set<String> CONNECTING =
            Set.of("log", "exec", "portforward", "attach", "proxy");

    /** After this many new kinds of request, the series of deleted resources are dropped. */
    private static final int SWEEP_AFTER = 100;

    private final ServedResources resources;
    private final Family<Counter> requests;
    private final Family<Counter> terminations;
    private final Family<Histogram> durations;
    private final Family<Histogram> ownDurations;
    private final Map<Kind, Series> series = new ConcurrentHashMap<>();
    private int sinceSweep;

    /** The labels of a request. */
    private record Kind(
            String group,
            String version,
            String resource,
            String subresource,
            String scope,
            String verb,
            boolean dryRun) {

        /** The given values, followed by those of {@link #LABELS}. */
        String[] after(String... first) {
            return join(first, List.of(group, resource, scope, subresource, verb, version));
        }

        boolean hasObjective() {
            return !dryRun && !verb.equals("WATCH");
        }

        String dry() {
            return dryRun ? "All" : "";
        }
    }

    /** The series of one kind of request, which saves a request from looking up each of them. */
    private record Series(
            Histogram duration, @Nullable Histogram ownDuration, Map<Integer, Counter> codes) {}

    @Inject
    public RequestMetrics(Metrics metrics, ServedResources resources) {
        this.resources = resources;
        requests =
                metrics.counters(
                        "apiserver_request_total",
                        "[STABLE] Counter of apiserver requests broken out for each verb, dry run"
                                + " value, group, version, resource, scope, component, and HTTP"
                                + " response code.",
                        labels("code", "component", "dry_run"));
        durations =
                metrics.histograms(
                        "apiserver_request_duration_seconds",
                        "[STABLE] Response latency distribution in seconds for each verb, dry run"
                                + " value, group, version, resource, subresource, scope and"
                                + " component.",
                        SECONDS,
                        labels("component", "dry_run"));
        ownDurations =
                metrics.histograms(
                        "apiserver_request_sli_duration_seconds",
                        "[ALPHA] Duration of requests, without the time in admission webhooks and"
                                + " in flow control's queues.",
                        Arrays.copyOfRange(SECONDS, 2, SECONDS.length),
                        labels("component"));
        terminations =
                metrics.counters(
                        "apiserver_request_terminations_total",
                        "[ALPHA] Requests that were ended because of overload or a time-out.",
                        labels("code", "component"));
    }

    private static String[] labels(String... first) {
        return join(first, LABELS);
    }

    private static String[] join(String[] first, List<String> rest) {
        return Stream.concat(Stream.of(first), rest.stream()).toArray(String[]::new);
    }

    /**
     * Counts a request that has reached the handler of its resource.
     *
     * @param waitedNanos see {@link io.jarnetes.apiserver.server.trace.WaitTime}
     */
    void served(
            ServerExchange exchange,
            RequestInfo info,
            boolean dryRun,
            long nanos,
            long waitedNanos) {
        Kind kind = kind(exchange, info, dryRun, true);
        Series found = series.get(kind);
        if (found == null) {
            found = add(kind);
        }
        Counter count = found.codes.get(exchange.status());
        if (count == null) {
            count = counter(kind, exchange.status());
            found.codes.put(exchange.status(), count);
        }
        count.inc();
        found.duration.observe(nanos / 1e9);
        if (found.ownDuration != null) {
            found.ownDuration.observe((nanos - waitedNanos) / 1e9);
        }
    }

    /** Counts a request that was refused because the server has too many. */
    void dropped(ServerExchange exchange, RequestInfo info, boolean dryRun) {
        Kind kind = kind(exchange, info, dryRun, isServed(info));
        counter(kind, 429).inc();
        terminations.with(kind.after("429", COMPONENT)).inc();
    }

    void timedOut(ServerExchange exchange, RequestInfo info) {
        terminations
                .with(kind(exchange, info, false, isServed(info)).after("504", COMPONENT))
                .inc();
    }

    private Counter counter(Kind kind, int code) {
        return requests.with(kind.after(String.valueOf(code), COMPONENT, kind.dry()));
    }

    private synchronized Series add(Kind kind) {
        if (++sinceSweep > SWEEP_AFTER) {
            sinceSweep = 0;
            sweep();
        }
        return series.computeIfAbsent(
                kind,
                _ ->
                        new Series(
                                durations.with(kind.after(COMPONENT, kind.dry())),
                                kind.hasObjective()
                                        ? ownDurations.with(kind.after(COMPONENT))
                                        : null,
                                new ConcurrentHashMap<>()));
    }

    private void sweep() {
        ResourceTable table = resources.known();
        series.keySet().removeIf(kind -> isGone(table, kind.group, kind.version, kind.resource));
        for (Family<?> family : List.of(requests, terminations, durations, ownDurations)) {
            family.removeIf(label ->
                    isGone(
                            table,
                            label.apply("group"),
                            label.apply("version"),
                            label.apply("resource")));
        }
    }

    private static boolean isGone(
            ResourceTable table, String group, String version, String resource) {
        return !resource.isEmpty()
                && table.find(new GroupVersion(group, version), resource).isEmpty();
    }

    private boolean isServed(RequestInfo info) {
        GroupVersion version = new GroupVersion(info.apiGroup(), info.apiVersion());
        ResourceDefinition found = resources.known().find(version, info.resource()).orElse(null);
        return found != null
                && (info.subresource().isEmpty()
                        || found.subresource(info.subresource()).isPresent());
    }

    private static Kind kind(
            ServerExchange exchange, RequestInfo info, boolean dryRun, boolean served) {
        String scope = scope(info);
        String verb = verb(exchange, info);
        return served
                ? new Kind(
                        info.apiGroup(),
                        info.apiVersion(),
                        info.resource(),
                        info.subresource(),
                        scope,
                        verb,
                        dryRun)
                : new Kind("", "", "", "", scope, verb, dryRun);
    }

    /** A name in a field selector doesn't count. */
    private static String scope(RequestInfo info) {
        if (!info.isResourceRequest()) {
            return "";
        }
        if (info.parts().size() > 1 || info.verb().equals("create")) {
            return "resource";
        }
        return info.namespace().isEmpty() ? "cluster" : "namespace";
    }

    private static String verb(ServerExchange exchange, RequestInfo info) {
        if (CONNECTING.contains(info.subresource())) {
            return "CONNECT";
        }
        String method = exchange.method();
        return switch (info.verb()) {
            case "get", "head" -> "GET";
            case "list" -> "LIST";
            case "watch" -> "WATCH";
            case "patch" ->
                    "application/apply-patch+yaml".equals(exchange.headers().get("Content-Type"))
                            ? "APPLY"
                            : "PATCH";
            default -> METHODS.contains(method) ? method : "other";
        };
    }
}
