package io.jarnetes.tests.kubernetes.comparison;

import static io.jarnetes.tests.kubernetes.comparison.RandomSchemas.DEFINITIONS;
import static io.jarnetes.tests.kubernetes.comparison.RandomSchemas.GROUP;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.ServedClient;
import io.jarnetes.apiserver.server.ServedClient.Reply;
import io.jarnetes.kubemodel.Trees;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One random definition, and the lives of a few of its objects. It has either a status subresource,
 * or a second version without restrictions, whose objects the first version has to tolerate.
 */
final class CustomResourceRound {

    private final ServerPair servers;
    private final Differences differences;
    private final long seed;
    private final RandomValues values;
    private final RandomSchemas schemas;
    private final ObjectNode schema;
    private final boolean status;
    private final String plural;

    /** The current object as each server last returned it; missing before it is created. */
    private Both<JsonNode> current = nothing();

    CustomResourceRound(ServerPair servers, Differences differences, long seed) {
        this.servers = servers;
        this.differences = differences;
        this.seed = seed;
        values = new RandomValues(new SplittableRandom(seed));
        schemas = new RandomSchemas(values);
        schema = schemas.resource();
        status = values.chance(50);
        plural = "things" + seed;
    }

    private static Both<JsonNode> nothing() {
        return new Both<>(MissingNode.getInstance(), MissingNode.getInstance());
    }

    /** Tries faulty variants of the definition, and returns whether the real one was created. */
    boolean define() throws Exception {
        for (int i = 0; i < 8; i++) {
            define(schemas.faulty(schema), "?dryRun=All");
        }
        return define(schema, "");
    }

    private boolean define(ObjectNode own, String query) throws Exception {
        ObjectNode definition = schemas.definition(seed, own, schema, status);
        Both<Reply> replies = servers.send("POST", DEFINITIONS + query, definition.toString());
        differences.compare(seed, "define\nschema: " + own, replies.map(Verdict::refusal));
        return replies.all(reply -> reply.status() == 201);
    }

    /** Writes objects, each until the servers first differ. Returns how many came to exist. */
    int writeObjects() throws Exception {
        servers.awaitServed(path("v1"));
        int existing = 0;
        for (String name : List.of("o0", "o1", "o2")) {
            current = nothing();
            boolean same = true;
            for (int step = 0; step < 10 && same; step++) {
                same = write(name);
            }
            if (same && current.ours().isObject()) {
                compareRow(name);
                existing++;
            }
        }
        return existing;
    }

    private String path(String version) {
        return "/apis/" + GROUP + "/" + version + "/" + plural;
    }

    private boolean write(String name) throws Exception {
        boolean exists = current.ours().isObject();
        String verb =
                values.pick(
                        exists
                                ? List.of("apply", "apply", "apply", "update", "patch")
                                : List.of("create", "apply"));
        String version = status || values.chance(50) ? "v1" : "v2";
        boolean toStatus = exists && status && values.chance(25);
        ObjectNode object = next(version).set("metadata", metadata(name, verb, toStatus));
        boolean dry = values.chance(8);
        String target =
                path(version)
                        + (verb.equals("create") ? "" : "/" + name)
                        + (toStatus ? "/status" : "")
                        + "?fieldManager="
                        + values.pick(List.of("one", "two"))
                        + (verb.equals("apply") && values.chance(70) ? "&force=true" : "")
                        + (dry ? "&dryRun=All" : "");
        return compareWrite(verb, target, object, dry);
    }

    private ObjectNode next(String version) {
        ObjectNode object = values.object(schema, values.chance(65) ? 0 : 10);
        values.keepSome(current.upstream(), object);
        return object.put("apiVersion", GROUP + "/" + version).put("kind", "Thing" + seed);
    }

    /** Writes to the status leave it alone; the file of known differences says why. */
    private JsonNode metadata(String name, String verb, boolean toStatus) {
        if (!toStatus) {
            return values.metadata(name);
        }
        return verb.equals("update")
                ? ServerPair.comparable(current.ours()).path("metadata")
                : Trees.object().put("name", name);
    }

    private boolean compareWrite(String verb, String target, ObjectNode object, boolean dry)
            throws Exception {
        String what =
                "%s %s %s\nschema: %s\nbefore: %s"
                        .formatted(verb, target, object, schema, Verdict.object(current.ours()));
        Both<Reply> replies =
                new Both<>(
                        send(
                                servers.clients().upstream(),
                                verb,
                                target,
                                object,
                                current.upstream()),
                        send(servers.clients().ours(), verb, target, object, current.ours()));
        boolean same = differences.compare(seed, what, replies.map(Verdict::of));
        if (!same || dry || replies.ours().status() >= 400) {
            return same;
        }
        current = replies.map(Verdict::body);
        Both<JsonNode> stored = servers.stored(GROUP + "/" + plural + "/" + Meta.name(object));
        return differences.compare(seed, "stored after " + what, stored.map(Verdict::object));
    }

    private static Reply send(
            ServedClient client, String verb, String target, ObjectNode object, JsonNode old)
            throws Exception {
        if (verb.equals("update")) {
            Meta.of(object).set("resourceVersion", old.at("/metadata/resourceVersion"));
        }
        String method = Map.of("create", "POST", "update", "PUT").getOrDefault(verb, "PATCH");
        String type =
                Map.of("apply", "apply-patch+yaml", "patch", "merge-patch+json")
                        .getOrDefault(verb, "json");
        return client.call(
                method, target, ServerPair.admin("application/" + type), object.toString());
    }

    private void compareRow(String name) throws Exception {
        Map<String, String> headers = new HashMap<>(ServerPair.admin("application/json"));
        headers.put("Accept", "application/json;as=Table;v=v1;g=meta.k8s.io");
        Both<JsonNode> tables =
                servers.send("GET", path("v1") + "/" + name, headers, "").map(Verdict::body);
        differences.compare(
                seed,
                "row of "
                        + current.ours().path("spec")
                        + "\ncolumns: "
                        + tables.ours().path("columnDefinitions"),
                tables.map(table -> table.requiredAt("/rows/0/cells")));
    }
}
