package io.jarnetes.apiserver.schema.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.tests.support.RandomInput;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Documents of no known type: what is read can be written, and reads the same again. */
@Tag("random")
class RandomDocumentsTest {

    private static final List<String> TOKENS =
            List.of(
                    "\\\\ud83c",
                    "\\n",
                    "\\t",
                    "\\r",
                    " ",
                    "👋",
                    "\\u0000",
                    "\\u2028",
                    "\\ufeff",
                    ": ",
                    " #",
                    "- ",
                    "'",
                    "\\\"",
                    "9",
                    "e",
                    ".",
                    "null",
                    "[");
    private static final List<String> EXAMPLES =
            List.of(
                    "{\"a b\":\"c\\n d\\n\",\"e\":[\"yes\",\"1:30\",\"👋\",\"\",{}],\"<\":[[-1],true]}",
                    "{\"a\":\"" + "word ".repeat(20) + "\",\"b\":\"0x1\",\"c\":12}");

    @Test
    void json() {
        RandomInput.ofText("JSON round trips", EXAMPLES, TOKENS)
                .refusedWith(DecodeException.class)
                .roundTripText(
                        2000,
                        text -> GoJson.text(read(text.getBytes(UTF_8), MediaType.JSON)),
                        text -> text);
    }

    @Test
    void yaml() {
        RandomInput.ofText("YAML round trips", EXAMPLES, TOKENS)
                .refusedWith(DecodeException.class)
                .feed(
                        3000,
                        json -> {
                            ObjectNode object =
                                    Json.parse("{}").set("a", read(json, MediaType.JSON));
                            byte[] yaml = YamlWriter.write(object);
                            assertThat(GoJson.text(Yaml.read(yaml).tree()))
                                    .isEqualTo(GoJson.text(GoJson.sorted(object)));
                        });
    }

    private static JsonNode read(byte[] body, MediaType type) throws DecodeException {
        RawTree document = RawTree.read(body, type);
        if (document.infinite()) {
            throw new DecodeException("no object can hold this number");
        }
        return document.tree();
    }

    @Test
    void cbor() {
        byte[] example =
                HexFormat.of()
                        .parseHex(
                                "d9d9f7a4416183011901003863416262c3a94163d6430102034164"
                                        + "9ff5f6f93c00fb3ff8000000000000a0ff");
        RandomInput.ofBytes(
                        "CBOR",
                        List.of(
                                example,
                                HexFormat.of().parseHex("d9d9f7a2416181a14162014163d643010203")))
                .refusedWith(DecodeException.class)
                .feed(3000, CborReader::read);
    }

    @Test
    void aLineSeparatorAfterAColonIsQuoted() throws YamlException {
        ObjectNode object = Json.parse("{\"a\":[\"1:%s30\"]}".formatted("\\u2028".repeat(23)));
        assertThat(Yaml.read(YamlWriter.write(object)).tree()).isEqualTo(object);
    }
}
