package io.jarnetes.kubemodel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

final class JsonTextTest {

    private static final String DOCUMENT =
            "{\"a\":[1,{\"schema\":{\"b\":\"\\u003cé\\u003e\",\"c\":{\"schema\":{}}}}],"
                    + "\"d\":{\"schema\":null,\"e\":{\"schema\":{ \"x\": 1.50 }}},\"f\":true}";

    private static JsonNode read() {
        return JsonText.read(DOCUMENT.getBytes(UTF_8), "schema");
    }

    @Test
    void unparsedPartsAreWrittenUnchanged() {
        assertThat(new String(GoJson.compact(read()), UTF_8)).isEqualTo(DOCUMENT);
    }

    @Test
    void onlyObjectsInThatFieldStayText() {
        JsonNode read = read();
        assertThat(read.path("a").path(1).path("schema").isPojo()).isTrue();
        assertThat(read.path("d").path("e").path("schema").isPojo()).isTrue();
        assertThat(read.path("d").path("schema").isNull()).isTrue();
        assertThat(read.path("a").path(0).longValue()).isEqualTo(1);
        assertThat(read.path("f").booleanValue()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"a\":\"schema\",\"b\":\"\\\"schema\\\":{\",\"schema\":\"{\"}",
                "{\"a\\\"schema\":{\"b\":\"c\"}}"
            })
    void similarFieldNamesAreParsed(String document) {
        JsonNode read = JsonText.read(document.getBytes(UTF_8), "schema");
        assertThat(read).isEqualTo(Json.parse(document));
    }

    @Test
    void bracketsAndQuotesInStringsDontEndAnObject() {
        String document = "{\"schema\":{\"a\":\"}\\\"}{\\\\\",\"b\":[{}]},\"c\":2}";
        JsonNode read = JsonText.read(document.getBytes(UTF_8), "schema");
        assertThat(read.path("c").intValue()).isEqualTo(2);
        assertThat(JsonText.of(read.path("schema")).tree())
                .isEqualTo(Json.parse(document).path("schema"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"schema\":{\"a\":1", "{\"schema\":{}} x", "{\"schema\":{\"a"})
    void truncatedOrTrailingInputIsRejected(String document) {
        assertThatThrownBy(() -> JsonText.read(document.getBytes(UTF_8), "schema"))
                .isInstanceOf(JacksonException.class);
    }

    @Test
    void unparsedPartsCanBeParsedAndCompared() {
        JsonText text = JsonText.of(read().path("a").path(1).path("schema"));
        assertThat(text.tree().path("b").stringValue()).isEqualTo("<é>");
        assertThat(text).isEqualTo(JsonText.of(text.tree())).hasSameHashCodeAs(text);
        assertThat(text).isNotEqualTo(JsonText.of(read().path("d").path("e").path("schema")));
    }
}
