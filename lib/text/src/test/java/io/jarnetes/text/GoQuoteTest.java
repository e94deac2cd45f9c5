package io.jarnetes.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GoQuoteTest {
    @Test
    void quotesAsGoDoes() {
        assertThat(GoQuote.ofBytes("a\tb\"\\'")).isEqualTo("\"a\\tb\\\"\\\\'\"");
        assertThat(GoQuote.ofBytes("\0\u007f\u00ff")).isEqualTo("\"\\x00\\x7f\\xff\"");
        assertThat(GoQuote.ofBytes(Utf8.encode("grüß \u200b \u00a0")))
                .isEqualTo(Utf8.encode("\"grüß \\u200b \\u00a0\""));
        assertThat(GoQuote.ofBytes(Utf8.encode("\ud83d\ude00")))
                .isEqualTo(Utf8.encode("\"\ud83d\ude00\""));
    }

    @Test
    void unquoteReversesQuote() {
        StringBuilder all = new StringBuilder();
        for (char c = 0; c < 256; c++) {
            all.append(c);
        }
        assertThat(GoQuote.unquote(GoQuote.ofBytes(all.toString()))).isEqualTo(all.toString());
        assertThat(GoQuote.unquote("\"\\101\\x42\\u0043\"")).isEqualTo("ABC");
        assertThat(GoQuote.unquote("`a\\n`")).isEqualTo("a\\n");
    }

    @Test
    void unquoteReturnsNullForInvalidLiterals() {
        for (String text : new String[] {"", "a", "\"", "\"a", "\"\\q\"", "\"\\x4\"", "'ab'"}) {
            assertThat(GoQuote.unquote(text)).as(text).isNull();
        }
    }
}
