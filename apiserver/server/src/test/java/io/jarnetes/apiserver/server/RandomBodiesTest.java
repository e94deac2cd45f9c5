package io.jarnetes.apiserver.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.tests.support.Mutator;
import io.jarnetes.tests.support.RandomInput;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A damaged body is either refused, or becomes an object that can be stored and read again. */
@Tag("random")
class RandomBodiesTest {
    private static final ObjectNode POD =
            object(
                    """
                    {"apiVersion":"v1","kind":"Pod","metadata":{"labels":{"a":"b"},
                      "creationTimestamp":"2024-02-29T01:02:03Z","managedFields":[{"fieldsV1":{"f:a":{}}}]},
                     "spec":{"securityContext":{"supplementalGroups":[1,-1]},"overhead":{"cpu":"10e3"},
                      "containers":[{"livenessProbe":{"tcpSocket":{"port":80}}}]}}
                    """);
    private static final ObjectNode DEFINITION =
            object(
                    """
                    {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
                     "spec":{"conversion":{"webhook":{"clientConfig":{"caBundle":"YQ=="}}},
                      "versions":[{"schema":{"openAPIV3Schema":{"maximum":1.5,"enum":[1,"a"],
                       "items":[{"not":{}}],"additionalProperties":true,"dependencies":{"a":["b"]}}}}]}}
                    """);

    private final TreeCodec codec = TreeCodec.of(Schema.builtIn());

    private static ObjectNode object(String json) {
        return (ObjectNode) JsonMapper.shared().readTree(json);
    }

    @ParameterizedTest
    @EnumSource(names = {"PROTOBUF", "JSON"})
    void damagedBodies(MediaType type) {
        List<byte[]> tokens =
                Stream.of("[", "{\"not\":", "9", "e999", "e9999999999", "\\ud800", "null")
                        .map(token -> token.getBytes(UTF_8))
                        .toList();
        Mutator mutator =
                new Mutator(
                        List.of(codec.encode(POD, type), codec.encode(DEFINITION, type)), tokens);
        RandomInput.of(type + " bodies", mutator::next)
                .refusedWith(DecodeException.class)
                .feed(3000, body -> store(decode(body, type)));
    }

    private ObjectNode decode(byte[] body, MediaType type) throws DecodeException {
        return codec.decode(body, type, GroupVersionKind.of(POD)).object();
    }

    private void store(ObjectNode object) {
        try {
            decode(codec.encode(object, MediaType.JSON), MediaType.JSON);
            decode(codec.encode(object, MediaType.PROTOBUF), MediaType.PROTOBUF);
        } catch (DecodeException e) {
            throw new AssertionError(
                    "an accepted object can't be read again: " + e.getMessage(), e);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    0801                         | proto: wrong wireType = 0 for field ObjectMeta
                    0a05                         | unexpected EOF
                    0a0c420a08ffffffffffffffff7f | the year of a time must be between 0 and 9999
                    """)
    void protobufErrors(String pod, String message) {
        byte[] body = HexFormat.of().parseHex("6b38730012%02x%s".formatted(pod.length() / 2, pod));
        assertThatThrownBy(() -> decode(body, MediaType.PROTOBUF)).hasMessage(message);
    }

    @Test
    void nestedMessagesAreNotCopiedAtEachLevel() {
        ObjectNode definition = DEFINITION.deepCopy();
        definition
                .withObject("/spec/versions/0/schema/openAPIV3Schema" + "/not".repeat(200))
                .put("title", "a".repeat(1 << 20));
        byte[] body = codec.encode(definition, MediaType.PROTOBUF);
        RandomInput.of("nested messages", _ -> body)
                .feed(1, each -> decode(each, MediaType.PROTOBUF));
    }

    @Test
    void aFieldThatLooksLikeAnIndexIsUnknown() throws DecodeException {
        byte[] body = "{\"spec\":{\"volumes\":[],\"volumes\":[],\"volumes[x\":1}}".getBytes(UTF_8);
        assertThat(codec.decode(body, MediaType.JSON, GroupVersionKind.of(POD)).strictErrors())
                .hasSize(2);
    }

    @Test
    void aCustomResourceHasNoInfiniteNumbers() {
        GroupVersionKind kind =
                GroupVersionKind.of(object("{\"apiVersion\":\"a.io/v1\",\"kind\":\"A\"}"));
        byte[] body = "{\"apiVersion\":\"a.io/v1\",\"kind\":\"A\",\"a\":[1e999]}".getBytes(UTF_8);
        assertThatThrownBy(() -> codec.decode(body, MediaType.JSON, kind))
                .hasMessage("json: cannot unmarshal number 1e999 into Go value of type float64");
    }
}
