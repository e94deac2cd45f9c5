package io.jarnetes.os;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChildProcessTest {

    private static final List<String> WORDS =
            List.of(
                    "{.data}{\"\\n\"}",
                    "{\" \"}",
                    "\"quoted\"",
                    "\"",
                    "",
                    "a\\\"b",
                    "C:\\my files\\",
                    "C:\\",
                    "*",
                    "a&b",
                    "two\nlines",
                    "%PATH%");

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    --key=C:\\a\\, --key=C:\\a\\
                    C:\\a b\\,     "C:\\a b\\\\"
                    {"\\n"},       "{\\"\\n\\"}"
                    a\\"b,         "a\\\\\\"b"
                    "a",           "\\"a\\""
                    *.yaml,        "*.yaml"
                    a&b,           "a&b"
                    """)
    void windowsGetsTheQuotingOfCPrograms(String word, String quoted) {
        assertThat(new Windows().process(List.of("my tool", word)).command())
                .containsExactly("my tool", quoted);
    }

    @Test
    void wordsArriveAsTyped() throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:-PrintWarnings", "-cp", System.getProperty("java.class.path")));
        command.add(Echo.class.getName());
        command.addAll(WORDS);
        try (var output = Platform.current().process(command).start().getInputStream()) {
            assertThat(new String(output.readAllBytes(), UTF_8)).isEqualTo(WORDS.toString());
        }
    }

    static final class Echo {

        private Echo() {}

        public static void main(String[] args) {
            System.out.print(List.of(args));
        }
    }
}
