package io.jarnetes.tests.kubernetes.comparison;

import io.jarnetes.apiserver.server.ServedClient;
import io.jarnetes.apiserver.server.ServedClient.Reply;
import io.jarnetes.tests.support.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.node.StringNode;

/**
 * Sends the expressions of {@code cel-cases.txt} in dry runs. Both servers must give the same
 * verdict in the same words. The file describes its own format.
 */
@Tag("kubernetes")
@Tag("integration")
@Timeout(1800)
@ExtendWith(ServerPair.Shared.class)
class CelComparisonTest {

    private static final Path CASES = Path.of("src/test/testdata/comparison/cel-cases.txt");
    private static final Pattern RUN = Pattern.compile("«([^»]*)»(\\d+)");
    private static final String EXPRESSION = "EXPRESSION";
    private static final String OPERAND = "§";
    private static final int SAMPLED_COMBINATIONS = 300;

    /** A place for an expression: the path and the body of a request. */
    private record Place(String path, String body) {}

    private record Case(String place, String expression) {}

    private final Map<String, Place> places = new HashMap<>();
    private final List<String> operands = new ArrayList<>();
    private final List<Case> written = new ArrayList<>();
    private final List<Case> combined = new ArrayList<>();
    private int cases;
    private int equalVerdicts;
    private int equalWords;

    @Test
    void verdictsAreUpstreams(ServerPair servers) throws Exception {
        read();
        Differences differences = new Differences("cel");
        Stream<Case> sample = Seeds.some(SAMPLED_COMBINATIONS, combined.stream());
        for (Case each : Stream.concat(written.stream(), sample).toList()) {
            Both<String> answers = send(servers, each);
            cases++;
            equalVerdicts += answers.map(text -> text.startsWith("201")).same() ? 1 : 0;
            equalWords += answers.same() ? 1 : 0;
            differences.compare(0, each.place() + " " + each.expression(), answers);
        }
        System.out.printf(
                "CEL: %d cases, %d equal verdicts, %d equal to the letter%n",
                cases, equalVerdicts, equalWords);
        differences.assertNone();
    }

    private void read() throws IOException {
        for (String paragraph : Files.readString(CASES).split("\n\n+", -1)) {
            List<String> lines = paragraph.lines().filter(line -> !line.startsWith("# ")).toList();
            if (lines.isEmpty()) {
                continue;
            }
            String[] head = lines.getFirst().split(" ", -1);
            List<String> rest = lines.subList(1, lines.size());
            switch (head[0]) {
                case "place" -> places.put(head[1], new Place(head[2], String.join(" ", rest)));
                case "operands" -> operands.addAll(rest);
                default -> rest.forEach(line -> add(head[0], line, written));
            }
        }
    }

    private void add(String place, String expression, List<Case> to) {
        if (!expression.contains(OPERAND)) {
            to.add(new Case(place, expression));
            return;
        }
        for (String operand : operands) {
            add(place, expression.replaceFirst(OPERAND, operand), combined);
        }
    }

    /** A value is compiled as a rule. If that works, a default makes the server evaluate it. */
    private Both<String> send(ServerPair servers, Case each) throws Exception {
        String text =
                RUN.matcher(each.expression().replace('¶', '\n'))
                        .replaceAll(run ->
                                Matcher.quoteReplacement(
                                        run.group(1).repeat(Integer.parseInt(run.group(2)))));
        boolean value = each.place().equals("value");
        Place place = Objects.requireNonNull(places.get(value ? "rule" : each.place()));
        if (!value) {
            return send(servers, place, text);
        }
        // The error about the missing key shows the value.
        String rule = "{'': true}['%s'.format([dyn(" + text + ")])]";
        Both<String> compiled = send(servers, place, rule);
        if (!compiled.all(answer -> answer.startsWith("201"))) {
            return compiled;
        }
        String body = place.body().replace("'default': null", "'default': {}");
        return send(servers, new Place(place.path(), body), rule).map(answer -> "201, " + answer);
    }

    private static Both<String> send(ServerPair servers, Place place, String text)
            throws Exception {
        String body =
                place.body()
                        .replace('\'', '"')
                        .replace(EXPRESSION, StringNode.valueOf(text).toString());
        String path = place.path() + "?dryRun=All";
        return new Both<>(
                answer(servers.clients().upstream(), path, body),
                answer(servers.clients().ours(), path, body));
    }

    private static String answer(ServedClient client, String path, String body)
            throws InterruptedException {
        try {
            Reply reply = client.call("POST", path, ServerPair.admin("application/json"), body);
            // Upstream adds the time to the name of the type of self.
            return Verdict.refusal(reply).replaceAll("selfType\\d+", "selfType");
        } catch (IOException e) {
            return "no answer: " + e.getMessage();
        }
    }
}
