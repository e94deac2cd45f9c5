package io.jarnetes.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Compares with the answers of Go's standard library, which {@code answers.go} records. */
class GoAnswersTest {
    @TestFactory
    Stream<DynamicTest> answersAsGoDoes() throws IOException {
        return Files.readAllLines(Path.of("src/test/testdata/answers.txt")).stream()
                .map(line -> dynamicTest(line, () -> check(Utf8.encode(line).split("\t"))));
    }

    private static void check(String[] words) {
        String input = requireNonNull(GoQuote.unquote(words[1]));
        assertThat(Utf8.encode(answer(words[0], input))).isEqualTo(GoQuote.unquote(words[2]));
    }

    private static String answer(String operation, String bytes) {
        String text = Utf8.decode(bytes);
        return switch (operation) {
            case "quote" -> Utf8.decode(GoQuote.ofBytes(bytes) + " " + JsonQuote.ofBytes(bytes));
            case "duration" -> duration(text);
            case "float" ->
                    GoFloat.of(Double.parseDouble(text))
                            + " "
                            + GoFloat.json(Double.parseDouble(text));
            case "json" -> JsonScanner.complaint(bytes.getBytes(ISO_8859_1)).orElse("<nil>");
            case "pem" -> Pem.blocks(text).stream().map(GoAnswersTest::shown).collect(joining());
            default -> throw new IllegalArgumentException(operation);
        };
    }

    private static String duration(String text) {
        try {
            return GoDuration.format(GoDuration.parse(text));
        } catch (IllegalArgumentException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static String shown(Pem.Block block) {
        String content = HexFormat.of().formatHex(block.der());
        return "[%s %d %s]".formatted(block.label(), block.headers().size(), content);
    }
}
