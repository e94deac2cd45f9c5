package io.jarnetes.tests.etcd.mixed.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.jarnetes.tests.etcd.mixed.cluster.Cluster;
import io.jarnetes.tests.etcd.mixed.cluster.Node;
import io.jarnetes.tests.etcd.mixed.history.History.Entry;
import io.jarnetes.tests.etcd.mixed.history.History.Operation;
import io.jarnetes.tests.etcd.mixed.history.History.Response;
import io.jarnetes.tests.etcd.mixed.history.Request.Kind;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Clients that read and write a few keys all the time, a watch on each member, and a record of what
 * they see. The cluster must be new, and nobody else may write keys.
 */
public final class Load implements AutoCloseable {
    /** They are spread over the members, so that a silent member holds up only its own. */
    private static final int CLIENTS = 6;

    private static final int KEYS = 4;
    private static final List<Kind> MIX =
            List.of(Kind.GET, Kind.LIST, Kind.PUT, Kind.DELETE, Kind.SWAP, Kind.SWAP);
    private static final int LONGEST_PAUSE_NANOS = 20_000_000;

    /** A client doubles this after each time-out, so a slow machine gets its answers too. */
    private static final long FIRST_TIMEOUT_MILLIS = 250;

    private static final long LAST_TIMEOUT_MILLIS = 16_000;

    /** How many answers of each kind, or of each member, count as progress. */
    private static final int ENOUGH = 5;

    private final Cluster cluster;
    private final List<Operation> operations = new ArrayList<>();
    private final Map<Node, EventLog> watches = new ConcurrentHashMap<>();

    /** The mod revision that each key had in a recent response, so that some swaps succeed. */
    private final Map<String, Long> revisions = new ConcurrentHashMap<>();

    private final AtomicInteger values = new AtomicInteger();
    private final List<CompletableFuture<?>> clients = new CopyOnWriteArrayList<>();
    private final long began = System.nanoTime();
    private volatile boolean stopped;

    public Load(Cluster cluster, long seed) {
        this.cluster = cluster;
        Random seeds = new Random(seed);
        for (int i = 0; i < CLIENTS; i++) {
            int client = i;
            Random random = new Random(seeds.nextLong());
            start(() -> run(client, random));
        }
    }

    private void start(Runnable client) {
        clients.add(CompletableFuture.runAsync(client, Thread.ofPlatform().daemon()::start));
    }

    private void run(int client, Random random) {
        long timeout = FIRST_TIMEOUT_MILLIS;
        while (!stopped) {
            List<Node> running = cluster.running();
            if (!running.isEmpty()) {
                Node node = running.get(client % running.size());
                watch(node);
                Status.Code code = send(node, next(random), timeout);
                timeout =
                        code == Status.Code.DEADLINE_EXCEEDED
                                ? Math.min(2 * timeout, LAST_TIMEOUT_MILLIS)
                                : FIRST_TIMEOUT_MILLIS;
            }
            LockSupport.parkNanos(random.nextInt(LONGEST_PAUSE_NANOS));
        }
    }

    private EventLog watch(Node node) {
        return watches.computeIfAbsent(node, _ -> new EventLog(cluster.endpoint(node))).follow();
    }

    private Request next(Random random) {
        Kind kind = MIX.get(random.nextInt(MIX.size()));
        String key = "load" + random.nextInt(KEYS);
        return kind == Kind.PUT || kind == Kind.SWAP
                ? new Request(
                        kind, key, "v" + values.incrementAndGet(), revisions.getOrDefault(key, 0L))
                : Request.of(kind, key);
    }

    private Status.Code send(Node node, Request request, long timeoutMillis) {
        long call = now();
        Response response = null;
        try {
            var kv = cluster.endpoint(node).kv();
            response = request.send(kv.withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS));
            learn(request, response);
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        } finally {
            Operation operation = new Operation(node.name(), call, now(), request, response);
            synchronized (operations) {
                operations.add(operation);
            }
        }
    }

    private void learn(Request request, Response response) {
        revisions.remove(request.key());
        if (response.changed() && request.kind() != Kind.DELETE) {
            revisions.put(request.key(), response.revision());
        }
        response.found().forEach(entry -> revisions.put(entry.key(), entry.mod()));
    }

    /** The time by which operations are recorded. */
    long now() {
        return System.nanoTime() - began;
    }

    /** The answered operations that were called after a time. */
    List<Operation> answeredSince(long time) {
        synchronized (operations) {
            return operations.reversed().stream()
                    .takeWhile(op -> op.end() >= time)
                    .filter(op -> op.call() >= time && op.response() != null)
                    .toList();
        }
    }

    /** Waits until new reads of each kind were answered, and new writes have changed keys. */
    public void awaitProgress() {
        long since = now();
        for (Kind kind : MIX) {
            boolean writes = kind != Kind.GET && kind != Kind.LIST;
            await(kind, since, op -> op.request().kind() == kind && changed(op) == writes);
        }
    }

    /** Waits until each running member has answered new requests. */
    void awaitAllMembers() {
        long since = now();
        for (Node node : cluster.running()) {
            await(node, since, op -> op.member().equals(node.name()));
        }
    }

    private void await(Object what, long since, Predicate<Operation> counts) {
        Eventually.until(
                ENOUGH + " more answers: " + what,
                () -> answeredSince(since).stream().filter(counts).count() >= ENOUGH);
    }

    private static boolean changed(Operation operation) {
        return operation.response() instanceof Response response && response.changed();
    }

    /** Sends a request beside the clients' own, and doesn't wait for its answer. */
    void ask(Node node, Request request) {
        start(() -> send(node, request, LAST_TIMEOUT_MILLIS));
    }

    /**
     * Stops the clients. Their history must be linearizable, and the watch on each member must have
     * shown exactly its changes; on a member that is gone, the first of them.
     */
    public void verify() throws IOException {
        stopped = true;
        clients.forEach(CompletableFuture::join);
        long last = lastWrite();
        for (Node node : cluster.running()) {
            Eventually.until(
                    "revision " + last + " in the watch on " + node,
                    () -> watch(node).revision() >= last);
        }
        List<Entry> events = watch(cluster.running().getFirst()).upTo(last);
        new History(operations, events).verify();
        watches.forEach((node, watch) -> {
            List<Entry> shown = watch.upTo(last);
            assertThat(shown)
                    .as("the watch on %s", node)
                    .isEqualTo(events.stream().limit(shown.size()).toList());
        });
    }

    /** Ends the history. An unanswered write that takes effect after this one concerns nobody. */
    private long lastWrite() {
        Eventually.until(
                "the last write",
                () -> {
                    Request put = new Request(Kind.PUT, "last", "v" + values.incrementAndGet(), 0);
                    return send(cluster.leader(), put, LAST_TIMEOUT_MILLIS) == Status.Code.OK;
                });
        return revisions.getOrDefault("last", 0L);
    }

    @Override
    public void close() {
        stopped = true;
    }
}
