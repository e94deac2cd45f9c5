package io.jarnetes.apiserver.formats;

import io.jarnetes.apiserver.formats.regexp.GoRegexp;
import io.jarnetes.apiserver.formats.regexp.RegexpException;
import io.jarnetes.tests.support.RandomInput;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damaged values of the formats that a schema can ask for, and damaged patterns. */
@Tag("random")
class RandomFormatsTest {

    private static final Map<String, String> EXAMPLES =
            Map.ofEntries(
                    Map.entry("byte", "YWJjZA=="),
                    Map.entry("cidr", "::ffff:1.2.3.4/064"),
                    Map.entry("creditcard", "4111 1111 1111 1111"),
                    Map.entry("datetime", "2024-02-29T01:02:03.5+01:00"),
                    Map.entry("duration", "1 day 2h"),
                    Map.entry("email", "G: \"a\\\"\" (b (c)) =?utf-8?q?d?= <e.f@[1.2.3.4]>;"),
                    Map.entry("hostname", "a-b.é.example"),
                    Map.entry("ipv6", "fe80::1"),
                    Map.entry("isbn", "978-0-321-75104-1"),
                    Map.entry("mac", "01:23:45:67:89:ab"),
                    Map.entry("rgbcolor", "rgb(1, 2,255)"),
                    Map.entry("uri", "https://a:1/b?c"));

    @Test
    void formats() {
        List<String> examples = EXAMPLES.values().stream().sorted().toList();
        RandomInput.ofText(
                        "string formats",
                        examples,
                        List.of("(", "\"", "\\", " ", ".", "a.", ":", "0", "=?", "<", ","))
                .feedText(
                        2000,
                        text ->
                                EXAMPLES.keySet()
                                        .forEach(format -> StringFormats.holds(format, text)));
    }

    @Test
    void regularExpressions() {
        RandomInput.ofText(
                        "regular expressions",
                        List.of(
                                "^(?i:a|b+?)[^\\d[:alpha:]x-z]{2,5}$",
                                "(?P<n>\\pL\\p{Greek}*)\\Q.\\E\\x{41}\\b"),
                        List.of("(", ")", "[", "[:", "|", "*", "?", "{1000}", "\\", "(?i)", "-"))
                .refusedWith(RegexpException.class)
                .feedText(2000, text -> GoRegexp.compile(text).findAll("ab-- αβ.A", 10));
    }
}
