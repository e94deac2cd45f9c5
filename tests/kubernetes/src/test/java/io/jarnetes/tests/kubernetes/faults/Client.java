package io.jarnetes.tests.kubernetes.faults;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.kubernetes.faults.Operation.Kind;
import io.jarnetes.tests.kubernetes.faults.Operation.Result;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes a few ConfigMaps through one API server, and records each request. It never
 * repeats one. One thread sends, and any may read the record.
 */
final class Client {
    private static final int NAMES = 4;
    private static final List<Kind> MIX =
            List.of(Kind.GET, Kind.LIST, Kind.LIST, Kind.SWAP, Kind.SWAP, Kind.SWAP, Kind.DELETE);

    private final String id;
    private final ApiClient api;
    private final Keys keys;
    private final Random random;
    private final List<Operation> operations = new ArrayList<>();

    /** The resourceVersions that it saw last, so that some swaps succeed. */
    private final Map<String, Long> revisions = new HashMap<>();

    private int values;

    Client(String id, ApiClient api, Keys keys, long seed) {
        this.id = id;
        this.api = api;
        this.keys = keys;
        this.random = new Random(seed);
    }

    void sendAny() {
        send(MIX.get(random.nextInt(MIX.size())), keys.name("" + random.nextInt(NAMES)));
    }

    Operation send(Kind kind, String name) {
        String value = kind == Kind.SWAP ? "<" + id + " " + ++values + ">" : "";
        long expected = kind == Kind.SWAP ? revisions.getOrDefault(name, 0L) : 0;
        long call = System.nanoTime();
        JsonNode body = Trees.object();
        Result result = Result.OK;
        try {
            body = request(kind, name, value, expected);
        } catch (ApiException e) {
            result =
                    e.notFound()
                            ? Result.NOT_FOUND
                            : e.code() == 409 ? Result.CONFLICT : Result.UNKNOWN;
            if (e.notFound() && !Trees.text(e.status(), "details", "name").equals(name)) {
                // It is about something else, such as the namespace.
                result = Result.UNKNOWN;
            }
        }
        long end = System.nanoTime();
        Operation done = new Operation(id, kind, name, value, expected, call, end, result, body);
        learn(done);
        synchronized (operations) {
            operations.add(done);
        }
        return done;
    }

    private JsonNode request(Kind kind, String name, String value, long expected) {
        String path = Resource.CONFIG_MAPS.path(Keys.NAMESPACE, name);
        return switch (kind) {
            case GET -> api.get(path);
            case LIST -> api.get(keys.all());
            case DELETE -> api.delete(path, null).tree();
            case SWAP -> {
                ObjectNode metadata =
                        Json.of("name", name, "labels", Map.of(Keys.LABEL, keys.id()));
                ObjectNode object = Json.of("metadata", metadata, "data", Map.of("value", value));
                if (expected == 0) {
                    yield api.create(Resource.CONFIG_MAPS.path(Keys.NAMESPACE), object).tree();
                }
                metadata.put("resourceVersion", "" + expected);
                yield api.update(path, object).tree();
            }
        };
    }

    private void learn(Operation done) {
        if (done.result() == Result.NOT_FOUND || done.kind() == Kind.DELETE) {
            revisions.remove(done.name());
        } else if (done.result() == Result.OK) {
            boolean list = done.kind() == Kind.LIST;
            for (JsonNode each : list ? Trees.items(done.body(), "items") : List.of(done.body())) {
                revisions.put(Trees.name(each), Change.revisionOf(each));
            }
        }
    }

    /** The operations that were called after a time of {@link System#nanoTime}, and have ended. */
    List<Operation> since(long time) {
        synchronized (operations) {
            return operations.reversed().stream()
                    .takeWhile(each -> each.call() - time >= 0)
                    .toList()
                    .reversed();
        }
    }

    @Override
    public String toString() {
        return id;
    }
}
