package io.jarnetes.tests.kubernetes.comparison;

import static io.jarnetes.tests.kubernetes.comparison.RandomSchemas.DEFINITIONS;
import static io.jarnetes.tests.kubernetes.comparison.RandomSchemas.GROUP;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.kubernetes.comparison.Write.Option;
import io.jarnetes.tests.kubernetes.comparison.Write.Verb;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Makes a CRD with a generated schema, and sequences of writes to its objects by two managers. */
final class CustomCases {

    private static final List<Verb> VERBS =
            List.of(
                    Verb.APPLY,
                    Verb.APPLY,
                    Verb.APPLY,
                    Verb.APPLY_PART,
                    Verb.UPDATE,
                    Verb.REPLACE,
                    Verb.MERGE_PATCH,
                    Verb.JSON_PATCH);

    private final long seed;
    private final RandomValues values;
    private final ObjectNode schema;
    private final boolean status;

    /** Creates the CRD. */
    CustomCases(ServerPair servers, long seed) throws IOException, InterruptedException {
        this.seed = seed;
        values = new RandomValues(new SplittableRandom(seed));
        status = values.chance(50);
        RandomSchemas schemas = new RandomSchemas(values);
        ObjectNode tried;
        String definition;
        do {
            tried = schemas.resource();
            definition = schemas.definition(seed, tried, tried, status).toString();
        } while (servers.send("POST", DEFINITIONS + "?dryRun=All", definition).upstream().status()
                == 422);
        schema = tried;
        servers.create(DEFINITIONS, definition);
        servers.awaitServed(path("v1"));
    }

    private String path(String version) {
        return "/apis/" + GROUP + "/" + version + "/things" + seed;
    }

    List<Write> sequence(int length) {
        List<Write> writes = new ArrayList<>();
        ObjectNode object = values.object(schema, 0);
        while (writes.size() < length) {
            if (values.chance(30)) {
                ObjectNode next = values.object(schema, 0);
                values.keepSome(object, next);
                object = next;
            }
            boolean first = writes.isEmpty();
            Verb verb = values.pick(first ? List.of(Verb.CREATE, Verb.APPLY) : VERBS);
            boolean toStatus = !first && status && values.chance(25);
            writes.add(
                    new Write(
                            verb,
                            toStatus ? "status" : "",
                            values.pick(List.of("one", "two")),
                            values.chance(60) ? Set.of(Option.FORCE) : Set.of(),
                            manifest(object),
                            first
                                    ? List.of()
                                    : List.of(mistake(object, toStatus ? "status" : "spec"))));
        }
        return writes;
    }

    private Manifest manifest(ObjectNode body) {
        String version = status || values.chance(50) ? "v1" : "v2";
        ObjectNode object = body.deepCopy();
        object.put("apiVersion", GROUP + "/" + version).put("kind", "Thing" + seed);
        object.putObject("metadata").put("name", "NAME");
        return new Manifest(path(version), List.of(), object);
    }

    /** Walks down from a field of the object, and changes the place where it stops. */
    private Mistake mistake(ObjectNode object, String field) {
        JsonPointer at = JsonPointer.empty().appendProperty(field);
        JsonNode own = schema.path("properties").path(field);
        while (!object.at(at).isEmpty() && values.chance(75)) {
            JsonNode node = object.at(at);
            if (node.isArray()) {
                at = at.appendIndex(values.random().nextInt(node.size()));
                own = own.path("items");
            } else {
                String name = values.pick(List.copyOf(node.propertyNames()));
                at = at.appendProperty(name);
                JsonNode declared = own.path("properties").path(name);
                own = declared.isObject() ? declared : own.path("additionalProperties");
            }
        }
        JsonNode emptied = object.at(at).isArray() ? Trees.array() : Trees.object();
        return new Mistake(
                at,
                values.chance(45)
                        ? values.of(own, 5)
                        : values.pick(
                                List.of(MissingNode.getInstance(), object.nullNode(), emptied)));
    }

    @Override
    public String toString() {
        return "schema: " + schema;
    }
}
