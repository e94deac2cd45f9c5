package io.jarnetes.kubemodel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonCutTest {
    private static final String AROUND =
            "{'b':1,'x':{'a':{'b':2}},'a':{'bb':'\\'b\\':','b':%s,'c':3}}";

    private static String cut(String text) {
        byte[] json = text.replace('\'', '"').getBytes(UTF_8);
        return new String(new JsonCut("a", "b").apply(json), UTF_8).replace('"', '\'');
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "[]", "[{'k:{\\'é\\':]}':{}}]"})
    void onlyTheValueAtThePathIsCut(String value) {
        assertThat(cut(AROUND.formatted(value))).isEqualTo(AROUND.formatted("null"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "{'a':{},'b':1}",
                "{'a':{'c':1},'b':1}",
                "{'a':[{'b':1}]}",
                "{'a': {'b':1}}",
                "{'a':{'b':[1,]}}"
            })
    void otherTextStays(String text) {
        assertThat(cut(text)).isEqualTo(text);
    }

    @Test
    void truncatedTextStays() {
        String whole = AROUND.formatted("[1]");
        for (int end = 0; end <= whole.indexOf(']'); end++) {
            assertThat(cut(whole.substring(0, end))).isEqualTo(whole.substring(0, end));
        }
    }
}
