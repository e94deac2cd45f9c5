package io.jarnetes.tests.kubernetes.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.formats.StringFormats;
import io.jarnetes.apiserver.server.ServedClient.Reply;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.tests.support.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Formats and CEL functions, with values near their edges; {@code formats-cases.yaml} lists them.
 * Each is a list in one custom resource, and the causes of a refusal tell the result for each item.
 */
@Tag("kubernetes")
@Tag("integration")
@ExtendWith(ServerPair.Shared.class)
class FormatsComparisonTest {
    private static final String PATH = "/apis/formats.example.com/v1/probes";
    private static final String DEFINITIONS =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final int ITEMS = 50;
    private static final List<String> ARGUMENTS = List.of("a", "b", "c");
    private static final String DEFINITION =
            """
            {"metadata":{"name":"probes.formats.example.com"},
             "spec":{"group":"formats.example.com","scope":"Cluster",
              "names":{"kind":"Probe","plural":"probes"},
              "versions":[{"name":"v1","served":true,"storage":true,
               "schema":{"openAPIV3Schema":{"type":"object","properties":%s}}}]}}
            """;

    /**
     * @param kinds of the values a, b and c
     * @param format of the value a; may be empty
     * @param expression may be empty
     */
    private record Probe(String field, List<String> kinds, String format, String expression) {}

    private final Differences differences = new Differences("formats");
    private final JsonNode cases =
            Yaml.read(
                            Files.readAllBytes(
                                    Path.of("src/test/testdata/comparison/formats-cases.yaml")))
                    .tree();
    private final ServerPair servers;

    FormatsComparisonTest(ServerPair servers) throws IOException, YamlException {
        this.servers = servers;
    }

    @Test
    void resultsAndErrorsAreUpstreams() throws Exception {
        List<Probe> probes = probes();
        ObjectNode properties = JsonMapper.shared().createObjectNode();
        probes.forEach(probe -> declare(probe, properties.putObject(probe.field())));
        servers.create(DEFINITIONS, DEFINITION.formatted(properties));
        servers.await(PATH, 200);
        // Upstream delays each create by two seconds while a definition is new, but no update.
        servers.create(
                PATH,
                "{\"apiVersion\":\"formats.example.com/v1\",\"kind\":\"Probe\",\"metadata\":{\"name\":\"a\"}}");
        for (long seed : Seeds.range(2, 40).toArray()) {
            EdgeValues values = new EdgeValues(cases.get("values"), new SplittableRandom(seed));
            for (Probe probe : probes) {
                compare(seed, probe, items(probe, values));
            }
        }
        differences.assertNone();
    }

    /**
     * A default is evaluated when its definition is checked, so this reaches both kinds of cost.
     */
    @ParameterizedTest
    @CsvSource({
        "contains, 900, 900, 201",
        "contains, 1100, 1100, 422",
        "equivalent, 900, 900, 422",
        "intersects, 3000, 1, 201",
        "intersects, 4000, 1, 422",
        "equivalent, 3000, 1, 422"
    })
    void setsCostTheProductOfTheirSizes(String function, int maxItems, int size, int status)
            throws Exception {
        ObjectNode properties = JsonMapper.shared().createObjectNode();
        ObjectNode list = properties.putObject("a").put("type", "array").put("maxItems", maxItems);
        list.putObject("items").put("type", "integer");
        list.putArray("default").addAll(Collections.nCopies(size, list.numberNode(1)));
        list.putArray("x-kubernetes-validations")
                .addObject()
                .put("rule", "sets." + function + "(self, self)");
        Both<Reply> replies =
                servers.send(
                        "POST",
                        DEFINITIONS + "?dryRun=All",
                        DEFINITION.formatted(properties).replace("formats.", "sets."));
        assertThat(replies.map(Reply::status)).isEqualTo(new Both<>(status, status));
    }

    private List<Probe> probes() {
        List<Probe> probes = new ArrayList<>();
        for (String line : cases.get("probes").stringValue().lines().toList()) {
            String[] columns = line.split(" *\\| *", 3);
            probes.add(
                    new Probe(
                            "p" + probes.size(),
                            List.of(columns[0].split(" ")),
                            columns[1],
                            columns.length > 2 ? columns[2] : ""));
        }
        return probes;
    }

    private static void declare(Probe probe, ObjectNode list) {
        ObjectNode item =
                list.put("type", "array")
                        .put("maxItems", ITEMS)
                        .putObject("items")
                        .put("type", "object");
        for (String name : ARGUMENTS) {
            item.withObject("/properties/" + name)
                    .put("type", "string")
                    .put("maxLength", EdgeValues.MAX_LENGTH);
        }
        item.withObject("/properties/a").put("format", probe.format());
        if (!probe.expression().isEmpty()) {
            // The rule always fails: with the expression's error, or with "no such key: RESULTS".
            String results = probe.expression().replaceAll("\\$([abc])", "self.$1");
            item.putArray("x-kubernetes-validations")
                    .addObject()
                    .put("rule", "{'': true}['%s'.format([[" + results + "]])]")
                    .put("message", "probe");
        }
    }

    private static ArrayNode items(Probe probe, EdgeValues values) {
        ArrayNode items = JsonMapper.shared().createArrayNode();
        while (items.size() < ITEMS) {
            ObjectNode item = items.objectNode();
            for (int i = 0; i < probe.kinds().size(); i++) {
                item.put(ARGUMENTS.get(i), values.next(probe.kinds().get(i)));
            }
            // One value in the wrong format would keep all rules from running.
            if (probe.expression().isEmpty()
                    || StringFormats.holds(probe.format(), item.get("a").stringValue())) {
                items.add(item);
            }
        }
        return items;
    }

    private void compare(long seed, Probe probe, ArrayNode items) throws Exception {
        Both<Reply> replies =
                servers.send(
                        "PATCH",
                        PATH + "/a?dryRun=All",
                        ServerPair.admin("application/merge-patch+json"),
                        items.objectNode().set(probe.field(), items).toString());
        assertThat(replies.all(reply -> reply.status() == 200 || reply.status() == 422))
                .as("-Dseed=%d: %s: %s", seed, probe, replies)
                .isTrue();
        Both<Map<String, String>> causes = replies.map(FormatsComparisonTest::causes);
        for (int i = 0; i < items.size(); i++) {
            String field = probe.field() + "[" + i + "]";
            differences.compare(
                    seed,
                    probe.format() + " | " + probe.expression() + " | " + items.get(i),
                    causes.map(all -> all.getOrDefault(field, "valid")));
        }
    }

    private static Map<String, String> causes(Reply reply) {
        Map<String, String> causes = new HashMap<>();
        for (JsonNode cause : reply.json().at("/details/causes")) {
            causes.merge(
                    cause.path("field").asString().replace(".a", ""),
                    cause.path("message").asString(),
                    String::concat);
        }
        return causes;
    }
}
