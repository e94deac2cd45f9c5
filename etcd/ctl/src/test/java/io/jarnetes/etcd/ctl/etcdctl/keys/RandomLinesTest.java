package io.jarnetes.etcd.ctl.etcdctl.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.tests.support.RandomInput;
import io.jarnetes.text.GoQuote;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lines that {@code txn} and {@code watch -i} read. */
@Tag("random")
class RandomLinesTest {

    private static final List<String> TOKENS =
            List.of("\"", "'", "\\", "\\\"", "\\x", " ", "(", ")", "`", "9");

    @Test
    void words() {
        RandomInput.ofText(
                        "etcdctl's words", List.of("put \"a \\\"b\\x41\" 'c d' --lease=1"), TOKENS)
                .refusedWith(ExitException.class)
                .roundTrip(
                        2000,
                        line -> Words.of(new String(line, ISO_8859_1)),
                        words ->
                                String.join(" ", words.stream().map(GoQuote::ofBytes).toList())
                                        .getBytes(ISO_8859_1));
    }

    @Test
    void comparisons() {
        RandomInput.ofText(
                        "etcdctl's comparisons",
                        List.of(
                                "mod(\"a\\n\") > \"3\"",
                                "val(`a`) != \"b\"",
                                "lease(\"a\") = \"1f\""),
                        TOKENS)
                .refusedWith(ExitException.class)
                .feed(2000, line -> Comparison.parse(new String(line, ISO_8859_1)));
    }

    @Test
    void aQuotedValueMayHaveAnyLength() {
        assertThat(Words.of("put a \"" + "b, \\n".repeat(100_000) + '"'))
                .containsExactly("put", "a", "b, \n".repeat(100_000));
    }
}
