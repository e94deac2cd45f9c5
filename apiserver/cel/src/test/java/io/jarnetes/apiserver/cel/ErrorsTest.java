package io.jarnetes.apiserver.cel;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.cel.types.DeclaredType;
import io.jarnetes.apiserver.cel.types.DeclaredType.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares errors in the rules of a custom resource with those of upstream's kube-apiserver: {@code
 * src/test/testdata/cel/errors.txt} has a rule in JSON, {@code =>}, and the error, with {@code \n}
 * for ends of lines. The object of the rules is {@link #SELF}.
 */
class ErrorsTest {

    private static final Path ERRORS = Path.of("src/test/testdata/cel/errors.txt");

    private static final DeclaredType INNER =
            DeclaredType.object("", Map.of("a__dash__b", DeclaredType.BOOL));
    private static final DeclaredType SELF =
            DeclaredType.object(
                    "selfType",
                    Map.of(
                            "name",
                            DeclaredType.STRING,
                            "count",
                            DeclaredType.INT,
                            "items",
                            DeclaredType.list(DeclaredType.INT),
                            "__namespace__",
                            DeclaredType.STRING,
                            "labels",
                            DeclaredType.map(DeclaredType.STRING, 0),
                            "when",
                            DeclaredType.simple(Kind.TIMESTAMP, 0, 0),
                            "any",
                            DeclaredType.DYN,
                            "inner",
                            INNER));

    @Test
    void errorsAreUpstreams() throws IOException {
        Expressions language = Expressions.over(Map.of("self", SELF, "oldSelf", SELF)).strict();
        List<String> expected = Files.readAllLines(ERRORS);
        List<String> actual = new ArrayList<>();
        for (String line : expected) {
            String rule = line.substring(0, line.indexOf(" => "));
            String text = JsonMapper.shared().readTree(rule).stringValue();
            actual.add(rule + " => " + complaint(language, text).replace("\n", "\\n"));
        }
        assertThat(String.join("\n", actual)).isEqualTo(String.join("\n", expected));
    }

    private static String complaint(Expressions language, String text) {
        try {
            String type = language.check(text).typeName();
            return type.equals("bool") ? "OK" : "cel expression must evaluate to a bool";
        } catch (ExpressionException e) {
            return e.getMessage();
        }
    }
}
