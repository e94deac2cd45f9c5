package io.jarnetes.apiserver.cel;

import io.jarnetes.apiserver.cel.types.DeclaredType;
import io.jarnetes.apiserver.cel.values.JsonValues;
import io.jarnetes.apiserver.cel.values.Text;
import io.jarnetes.apiserver.cel.values.Types;
import io.jarnetes.tests.support.Transcripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * Evaluates expressions: {@code src/test/testdata/cel/results.txt} has lines of an expression,
 * {@code =>}, and the value with its type and cost, or the error. {@code self} is the object in the
 * first line. {@code -Drewrite=true} replaces the results by the current ones.
 */
class ExpressionsTest {

    private static final Path RESULTS = Path.of("src/test/testdata/cel/results.txt");

    @Test
    void resultsMatchTheTranscript() throws IOException {
        List<String> expected = Files.readAllLines(RESULTS);
        Object self =
                JsonValues.of(
                        JsonMapper.shared()
                                .readTree(expected.getFirst().substring("self = ".length())));
        Expressions language =
                Expressions.over(Map.of("self", DeclaredType.DYN)).withPatches().strict();
        List<String> actual = new ArrayList<>();
        for (String line : expected) {
            int arrow = line.lastIndexOf(" => ");
            boolean kept = line.isBlank() || line.startsWith("#") || line.startsWith("self = ");
            String text = arrow < 0 ? line : line.substring(0, arrow);
            actual.add(kept ? line : text + " => " + outcome(language, text, self));
        }
        Transcripts.check(RESULTS, actual);
    }

    private static String outcome(Expressions language, String text, Object self) {
        Budget budget = new Budget(Budget.OBJECT);
        try {
            Object value =
                    language.compile(text)
                            .evaluate(name -> name.equals("self") ? self : null, budget);
            long cost = Budget.OBJECT - budget.left();
            return Types.name(value) + " " + Text.of(value) + ", cost " + cost;
        } catch (ExpressionException e) {
            return "error: " + e.getMessage().replace("\n", "\\n");
        }
    }
}
