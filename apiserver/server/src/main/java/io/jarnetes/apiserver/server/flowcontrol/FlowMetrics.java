package io.jarnetes.apiserver.server.flowcontrol;

import io.jarnetes.base.BargingLock;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.metrics.Metrics.Counter;
import io.jarnetes.base.metrics.Metrics.Family;
import io.jarnetes.base.metrics.Metrics.Gauge;
import io.jarnetes.base.metrics.Metrics.Histogram;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;

/** Upstream's metrics of flow control, by upstream's names and labels. */
final class FlowMetrics {

    private static final double[] SECONDS = {
        0, 0.005, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30
    };
    private static final String END = " in the API Priority and Fairness subsystem";
    private static final String AVAILABLE =
            " bound on number of execution seats available to each priority level";

    private final BargingLock lock;
    private final Map<List<String>, Series> known = new HashMap<>();
    private final Family<Counter> dispatched;
    private final Family<Counter> rejected;
    private final Family<Gauge> executing;
    private final Family<Gauge> seats;
    private final Family<Gauge> queued;
    private final Family<Histogram> waited;
    private final Family<Histogram> executed;
    private final Family<Gauge> nominal;
    private final Family<Gauge> lower;
    private final Family<Gauge> upper;

    /**
     * @param lock held whenever requests come and go, so that plain numbers are enough for counting
     */
    FlowMetrics(Metrics metrics, BargingLock lock) {
        this.lock = lock;
        String start = "apiserver_flowcontrol_";
        dispatched =
                metrics.counters(
                        start + "dispatched_requests_total",
                        "[BETA] Number of requests executed by API Priority and Fairness subsystem",
                        "flow_schema",
                        "priority_level");
        rejected =
                metrics.counters(
                        start + "rejected_requests_total",
                        "[BETA] Number of requests rejected by API Priority and Fairness subsystem",
                        "flow_schema",
                        "priority_level",
                        "reason");
        executing =
                metrics.gauges(
                        start + "current_executing_requests",
                        "[BETA] Number of requests in initial (for a WATCH) or any (for a non-WATCH)"
                                + " execution stage"
                                + END,
                        "flow_schema",
                        "priority_level");
        seats =
                metrics.gauges(
                        start + "current_executing_seats",
                        "[BETA] Concurrency (number of seats) occupied by the currently executing"
                                + " (initial stage for a WATCH, any stage otherwise) requests"
                                + END,
                        "flow_schema",
                        "priority_level");
        queued =
                metrics.gauges(
                        start + "current_inqueue_requests",
                        "[BETA] Number of requests currently pending in queues of the API Priority"
                                + " and Fairness subsystem",
                        "flow_schema",
                        "priority_level");
        waited =
                metrics.histograms(
                        start + "request_wait_duration_seconds",
                        "[BETA] Length of time a request spent waiting in its queue",
                        SECONDS,
                        "execute",
                        "flow_schema",
                        "priority_level");
        executed =
                metrics.histograms(
                        start + "request_execution_seconds",
                        "[ALPHA] Duration of initial stage (for a WATCH) or any (for a non-WATCH)"
                                + " stage of request execution"
                                + END,
                        SECONDS,
                        "flow_schema",
                        "priority_level",
                        "type");
        nominal =
                metrics.gauges(
                        start + "nominal_limit_seats",
                        "[BETA] Nominal number of execution seats configured for each priority"
                                + " level",
                        "priority_level");
        lower =
                metrics.gauges(
                        start + "lower_limit_seats",
                        "[ALPHA] Configured lower" + AVAILABLE,
                        "priority_level");
        upper =
                metrics.gauges(
                        start + "upper_limit_seats",
                        "[ALPHA] Configured upper" + AVAILABLE,
                        "priority_level");
    }

    /** Registers the metrics of a level's limits, which are read when somebody asks for them. */
    void level(Level level, ToIntFunction<ToIntFunction<Level>> locked) {
        nominal.with(level.name()).from(() -> locked.applyAsInt(Level::nominal));
        lower.with(level.name()).from(() -> locked.applyAsInt(Level::lower));
        upper.with(level.name()).from(() -> locked.applyAsInt(Level::upper));
    }

    void remove(String level) {
        nominal.remove(level);
        lower.remove(level);
        upper.remove(level);
    }

    /** Returns the same series for the same names, however often they are configured. */
    Series series(String level, String schema) {
        return known.computeIfAbsent(List.of(level, schema), names -> new Series(level, schema));
    }

    /** Removes the series of all other pairs of level and schema. */
    void retain(Set<Series> used) {
        if (known.values().retainAll(used)) {
            for (Family<?> family :
                    List.of(dispatched, rejected, executing, seats, queued, waited, executed)) {
                family.removeIf(label ->
                        !known.containsKey(
                                List.of(
                                        label.apply("priority_level"),
                                        label.apply("flow_schema"))));
            }
        }
    }

    /** The counters of one schema. Guarded by the lock. */
    final class Series {

        private final String level;
        private final String schema;
        private final Histogram wait;
        private final Histogram regular;
        private final Histogram watch;
        private long runs;
        private long now;
        private long width;
        private long inQueue;

        private Series(String level, String schema) {
            this.level = level;
            this.schema = schema;
            dispatched.with(schema, level).from(() -> read(() -> runs));
            executing.with(schema, level).from(() -> read(() -> now));
            seats.with(schema, level).from(() -> read(() -> width));
            queued.with(schema, level).from(() -> read(() -> inQueue));
            wait = waited.with("true", schema, level);
            regular = executed.with(schema, level, "regular");
            watch = executed.with(schema, level, "watch");
        }

        private long read(LongSupplier number) {
            return lock.get(number::getAsLong);
        }

        void queued(int more) {
            inQueue += more;
        }

        void started(Seat seat) {
            runs++;
            now++;
            width += seat.width();
            wait.observe((seat.startedAt() - seat.cameAt()) / 1e9);
        }

        void ended(Seat seat, double seconds) {
            now--;
            width -= seat.width();
            (seat.watching() ? watch : regular).observe(seconds);
        }

        void rejected(String reason) {
            rejected.with(schema, level, reason).inc();
        }
    }
}
