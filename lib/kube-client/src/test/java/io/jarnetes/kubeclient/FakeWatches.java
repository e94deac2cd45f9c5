package io.jarnetes.kubeclient;

import com.sun.net.httpserver.HttpExchange;
import io.jarnetes.kubeclient.FakeStore.Change;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/** The watches of a {@link FakeApiServer}, which a test can hold back and break. */
final class FakeWatches {
    /** What a watch asks for. */
    record Scope(Resource resource, String namespace, String fieldSelector) {}

    private final FakeStore store;

    /** For each resource that is held back, the last revision that its watches get. */
    private final Map<String, Long> held = new ConcurrentHashMap<>();

    private final Map<HttpExchange, Scope> open = new ConcurrentHashMap<>();

    FakeWatches(FakeStore store) {
        this.store = store;
    }

    void hold(Resource resource) {
        synchronized (store) {
            held.putIfAbsent(resource.groupResource(), store.revision());
        }
    }

    void release(Resource resource) {
        held.remove(resource.groupResource());
        store.changes().wake();
    }

    void breakAll() {
        open.clear();
        store.changes().wake();
    }

    /** Whether such a watch is open, and has no events to send after this revision. */
    boolean delivered(Scope scope, long revision) {
        try {
            return open.containsValue(scope) && events(scope, revision).isEmpty();
        } catch (ApiException expired) {
            return false;
        }
    }

    /** Sends events until the watch is broken. */
    void serve(HttpExchange exchange, Scope scope, long from) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        // The client could send its next request on this connection just as it is closed, and never
        // get an answer.
        exchange.getResponseHeaders().set("Connection", "close");
        OutputStream out = exchange.getResponseBody();
        open.put(exchange, scope);

        try {
            exchange.sendResponseHeaders(200, 0);
            // The headers would otherwise wait for the first event.
            out.flush();
            long at = from;
            while (true) {
                CountDownLatch next = store.changes().next();
                if (!open.containsKey(exchange)) {
                    return;
                }
                for (Change change : events(scope, at)) {
                    send(out, type(change, scope), change.object().tree());
                    at = change.revision();
                }
                next.await();
            }
        } catch (ApiException e) {
            send(out, "ERROR", (ObjectNode) e.status());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            open.remove(exchange);
        }
    }

    private List<Change> events(Scope scope, long after) {
        List<Change> changes = store.changes().after(scope.resource(), scope.namespace(), after);
        // Read after the changes, so that none that came after a hold gets through.
        long last = held.getOrDefault(scope.resource().groupResource(), Long.MAX_VALUE);
        return changes.stream()
                .filter(change -> change.revision() <= last && !type(change, scope).isEmpty())
                .toList();
    }

    /**
     * The type of event for this watch: ADDED for an object that now matches the selector, DELETED
     * for one that no longer does; empty if the object matches neither before nor after.
     */
    private static String type(Change change, Scope scope) {
        Predicate<KubeObject> wanted = FakeApiServer.wanted(scope.fieldSelector());
        if (change.type().equals("ADDED") || change.type().equals("DELETED")) {
            return wanted.test(change.object()) ? change.type() : "";
        }
        boolean before = wanted.test(change.before());
        boolean now = wanted.test(change.object());
        return before ? now ? change.type() : "DELETED" : now ? "ADDED" : "";
    }

    private static void send(OutputStream out, String type, ObjectNode object) throws IOException {
        out.write(Json.bytes(Json.of("type", type, "object", object)));
        out.write("\n".getBytes(StandardCharsets.US_ASCII));
        out.flush();
    }
}
