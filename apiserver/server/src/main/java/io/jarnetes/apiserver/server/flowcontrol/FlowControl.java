package io.jarnetes.apiserver.server.flowcontrol;

import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.informers.Informer;
import io.jarnetes.base.BargingLock;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.kubemodel.Trees;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives requests their seats, by the current FlowSchemas and PriorityLevelConfigurations.
 *
 * <p>A level may borrow seats that others lend, up to its own limit. A free seat goes to the level
 * that uses the smallest share of its own seats, so lenders get theirs back first.
 */
public final class FlowControl {

    private static final int MAX_WIDTH = 10;

    private final int server;
    private final long maxWaitNanos;
    private final Runnable changed;
    private final FlowMetrics metrics;
    private final BargingLock lock = new BargingLock();
    private final Map<String, ObjectNode> schemas = new HashMap<>();
    private final Map<String, Level> levels = new HashMap<>();
    private final List<Level> used = new ArrayList<>();
    private volatile List<Flow> flows = List.of();
    private int total;
    private int waiting;

    /**
     * @param server the number of seats of the whole server
     * @param maxWait how long a request waits at most
     * @param changed called after each change of the configuration
     */
    public FlowControl(int server, Duration maxWait, Runnable changed, Metrics metrics) {
        this.server = server;
        this.maxWaitNanos = maxWait.toNanos();
        this.changed = changed;
        this.metrics = new FlowMetrics(metrics, lock);
    }

    /** Takes the FlowSchemas. */
    public Informer.Sink schemas() {
        return sink(
                objects -> {
                    schemas.clear();
                    schemas.putAll(objects);
                },
                schema -> schemas.put(Trees.name(schema), schema),
                schemas::remove);
    }

    /** Takes the PriorityLevelConfigurations. */
    public Informer.Sink levels() {
        return sink(
                objects -> {
                    List.copyOf(levels.keySet()).stream()
                            .filter(name -> !objects.containsKey(name))
                            .forEach(this::removeLevel);
                    objects.values().forEach(this::putLevel);
                },
                this::putLevel,
                this::removeLevel);
    }

    private Informer.Sink sink(
            Consumer<Map<String, ObjectNode>> replace,
            Consumer<ObjectNode> put,
            Consumer<String> remove) {
        return new Informer.Sink() {
            @Override
            public void replace(Map<String, ObjectNode> objects) {
                change(() -> replace.accept(objects));
            }

            @Override
            public void put(String key, ObjectNode object) {
                change(() -> put.accept(object));
            }

            @Override
            public void remove(String key) {
                change(() -> remove.accept(key));
            }
        };
    }

    private void change(Runnable change) {
        lock.run(() -> {
            change.run();
            reconfigure();
        });
    }

    private void reconfigure() {
        used.removeIf(level -> level.idle() && !levels.containsValue(level));
        double shares = levels.values().stream().mapToDouble(Level::shares).sum();
        levels.values().forEach(level -> level.limit(server, shares));
        // The seats of each level are rounded up, so together they can exceed those of the server.
        total = Math.max(server, levels.values().stream().mapToInt(Level::nominal).sum());
        Comparator<ObjectNode> byPrecedence =
                Comparator.comparingLong(
                        schema -> Trees.number(schema, 1000, "spec", "matchingPrecedence"));
        List<Flow> found = new ArrayList<>();
        schemas.values().stream()
                .sorted(byPrecedence.thenComparing(Trees::name))
                .forEach(schema -> {
                    String name = Trees.text(schema, "spec", "priorityLevelConfiguration", "name");
                    Level level = levels.get(name);
                    // A schema whose level doesn't exist matches nothing.
                    if (level != null) {
                        found.add(new Flow(schema, level, metrics));
                    }
                });
        flows = List.copyOf(found);
        metrics.retain(found.stream().map(Flow::metrics).collect(Collectors.toSet()));
        dispatch();
        changed.run();
    }

    private void putLevel(ObjectNode configuration) {
        Level level =
                levels.computeIfAbsent(
                        Trees.name(configuration),
                        name -> {
                            Level made = new Level(name);
                            used.add(made);
                            metrics.level(made, field -> read(made, field));
                            return made;
                        });
        int before = level.waiting();
        level.configure(configuration);
        waiting += level.waiting() - before;
    }

    private int read(Level level, ToIntFunction<Level> field) {
        return lock.get(() -> field.applyAsInt(level));
    }

    /** Removes a level. Its running and waiting requests continue until they are done. */
    private void removeLevel(String name) {
        Level level = levels.remove(name);
        if (level != null) {
            metrics.remove(name);
        }
    }

    /** The flow of a request; null while there is no configuration for it. */
    public @Nullable Flow classify(Attributes asked) {
        for (Flow flow : flows) {
            if (flow.matches(asked)) {
                return flow;
            }
        }
        return null;
    }

    /**
     * Gives a request its seat, and waits for it if necessary.
     *
     * @param work the number of objects that the request reads, if that can be many
     * @param gone whether the client has closed the connection
     * @param onGone takes an action that is run when the client closes the connection
     * @return the seat, which the caller has to close
     */
    public Seat enter(
            Flow flow, Attributes asked, int work, BooleanSupplier gone, Consumer<Runnable> onGone)
            throws TooManyRequestsException {
        Level level = flow.level();
        Seat seat = new Seat(this, flow, width(level, work), asked.verb().equals("watch"));
        lock.lock();
        try {
            if (level.waiting() == 0 && level.fits(seat.width(), free())) {
                level.enter(seat);
                seat.start();
                flow.metrics().started(seat);
            } else {
                seat.hash(flow.hash(asked));
                if (level.queue(seat)) {
                    waiting++;
                }
            }
        } finally {
            lock.unlock();
        }
        if (seat.waits()) {
            onGone.accept(seat::wake);
            await(seat, gone);
        }
        if (seat.refused()) {
            flow.metrics().rejected(seat.refusal());
            throw new TooManyRequestsException(seat.refusal());
        }
        return seat;
    }

    /** A long list takes the seats of several requests, but never a large part of its level. */
    private static int width(Level level, int work) {
        if (work <= 1) {
            return 1;
        }
        int most = (int) Math.ceil(level.nominal() * 0.15);
        return Math.clamp((work + 99) / 100, 1, Math.clamp(most, 1, MAX_WIDTH));
    }

    private void await(Seat seat, BooleanSupplier gone) {
        long end = seat.cameAt() + maxWaitNanos;
        while (seat.waits()) {
            long left = end - System.nanoTime();
            boolean cancelled = gone.getAsBoolean() || Thread.currentThread().isInterrupted();
            if (left <= 0 || cancelled) {
                lock.run(() -> abandon(seat, cancelled ? "cancelled" : "time-out"));
            } else {
                LockSupport.parkNanos(this, left);
            }
        }
    }

    private void abandon(Seat seat, String reason) {
        if (seat.waits()) {
            seat.flow().level().abandon(seat);
            waiting--;
            seat.refuse(reason);
        }
    }

    /** Seats of the server that no level uses or keeps for itself. */
    private int free() {
        int kept = 0;
        for (Level level : used) {
            kept += level.kept();
        }
        return total - kept;
    }

    void leave(Seat seat) {
        double seconds = (System.nanoTime() - seat.startedAt()) / 1e9;
        lock.lock();
        try {
            seat.flow().level().leave(seat, seconds);
            seat.flow().metrics().ended(seat, seconds);
            if (waiting > 0) {
                dispatch();
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Starts waiting requests while seats are free, first those of the level that uses the smallest
     * share of its own.
     */
    private void dispatch() {
        while (waiting > 0) {
            Level next = null;
            int free = free();
            for (Level level : used) {
                Seat first = level.first();
                boolean fits = first != null && level.fits(first.width(), free);
                if (fits && (next == null || level.use() < next.use())) {
                    next = level;
                }
            }
            if (next == null) {
                return;
            }
            waiting--;
            Seat started = next.startFirst();
            started.flow().metrics().started(started);
        }
    }
}
