package io.jarnetes.tests.support;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.text.GoBase64;
import io.jarnetes.text.GoDuration;
import io.jarnetes.text.GoFloat;
import io.jarnetes.text.GoPath;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.GoStrconv;
import io.jarnetes.text.GoTimestamp;
import io.jarnetes.text.GoUrl;
import io.jarnetes.text.JsonReader;
import io.jarnetes.text.JsonScanner;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The parsers of {@code lib/text}, whose own tests can't depend on this module. */
@Tag("random")
class RandomTextTest {

    private static RandomInput text(String name, String examples, String tokens) {
        return RandomInput.ofText(name, List.of(examples.split(" ")), List.of(tokens.split(" ")))
                .refusedWith(IllegalArgumentException.class);
    }

    @Test
    void durations() {
        text("durations", "1h2m3.5s -1.5µs .5ms 0 2562047h", "9 . h ns - + 0")
                .roundTripText(2000, GoDuration::parse, GoDuration::format);
    }

    @Test
    void integers() {
        text("integers", "-12 0x_1F 0b101 0o17 1_000", "9 _ - + 0 0x")
                .refusedWith(NumberFormatException.class)
                .roundTripText(2000, text -> GoStrconv.parseIntLiteral(text, 64), String::valueOf);
    }

    @Test
    void floats() {
        text("floats", "-1.5e3 0x1.8p-2 .5 1_0 +Inf nan", "9 _ - . e p 0 0x")
                .refusedWith(NumberFormatException.class)
                .roundTripText(2000, GoStrconv::parseFloat, GoFloat::of);
    }

    @Test
    void timestamps() {
        text(
                        "timestamps",
                        "2024-02-29T01:02:03Z 0001-01-01T23:59:59.123456+05:30",
                        "9 0 . , : - Z T")
                .roundTripText(
                        2000,
                        text -> GoTimestamp.parse(text, GoTimestamp.Layout.RFC3339),
                        GoTimestamp::toString);
    }

    @Test
    void urls() {
        text(
                        "URLs",
                        "https://u:p%41@a.b:80/c%2Fd?e=f&g;h#i //[fe80::1%25en0]:1 mailto:a@b /a/../b",
                        "% %zz / // : @ [ ] ? # & = \n .. é")
                .feedText(
                        2000,
                        text -> {
                            GoPath.clean(text);
                            GoUrl url = GoUrl.parse(text);
                            url.query();
                            assertThat(url.host()).contains(url.hostname(), url.port());
                        });
    }

    @Test
    void base64() {
        text("base64", "YQ== YWJj YW\r\nI=", "= \n A -")
                .roundTripText(1000, GoBase64::decode, Base64.getEncoder()::encodeToString);
    }

    @Test
    void stringLiterals() {
        text(
                        "string literals",
                        "\"a\\n\\x41\\101\\u00e9\\U0001F600é\" `a\\`",
                        "\\ \" ` \\u \\x d8 7")
                .roundTrip(
                        2000,
                        bytes ->
                                Optional.ofNullable(GoQuote.unquote(new String(bytes, ISO_8859_1))),
                        value -> value.map(GoQuote::ofBytes).orElse("").getBytes(ISO_8859_1));
    }

    @Test
    void json() {
        text(
                        "JSON of the tools",
                        "{\"a\":[1,-2.5e3,true,null],\"b\\u00e9\":{\"c\":\"\\ud83d\\ude00\\n\"}}",
                        "[ { {\"a\": \" \\ \\u 9 e , ] }")
                .feed(
                        2000,
                        bytes -> {
                            JsonScanner.complaint(bytes);
                            JsonReader.read(new String(bytes, ISO_8859_1));
                        });
    }

    @Test
    void aHugeExponentIsRefusedInOurWords() {
        assertThatThrownBy(() -> JsonReader.read("[1e99999999999]"))
                .hasMessage("the number 1e99999999999 is out of range");
    }
}
