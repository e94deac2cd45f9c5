package io.jarnetes.apiserver.server.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.storage.encryption.Encryption;
import io.jarnetes.kubemodel.Json;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** What is stored can be read again, and one odd value doesn't affect the others. */
class OddObjectsTest {

    private static final String KEY = TestStorage.PREFIX + "odd";
    private static final String HEAD =
            "{\"kind\":\"Secret\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":\"odd\"}";

    private final FakeEtcdKv kv = new FakeEtcdKv();
    private final TestStorage storage = new TestStorage(kv, Encryption.none());

    @AfterEach
    void close() {
        storage.close();
    }

    private static ObjectNode managed(String field, int depth) {
        ObjectNode object = TestStorage.secret("odd");
        ObjectNode level =
                object.withObject("metadata")
                        .putArray("managedFields")
                        .addObject()
                        .putObject("fieldsV1");
        for (int i = 5; i < depth; i++) {
            level = level.putObject(field);
        }
        return object;
    }

    @Test
    void anUpdateCannotGrowAnObjectBeyondTheDepthOfRequests() {
        storage.secrets().create(KEY, managed("f:a", 600), 0);

        assertThatThrownBy(() ->
                        storage.secrets()
                                .update(KEY, now -> new UpdateStep.Write(managed("f:a", 601), 0)))
                .hasMessageEndingWith("exceeded max depth of 600");
    }

    @Test
    void aDeeperObjectThatIsStoredAlreadyCanBeWatchedAndChanged() {
        kv.put(KEY, Json.bytes(managed("f:a", 650)), 0);

        storage.secrets().update(KEY, now -> new UpdateStep.Write(managed("f:b", 650), 0));

        String event = "{\"object\":" + new String(storage.list().getFirst().json(), UTF_8) + "}";
        assertThat(Json.parse(event).findValue("f:b")).isNotNull();
    }

    @Test
    void aLongNameInManagedFieldsCanBeRead() {
        String name = "k:" + "x".repeat(60_000);
        storage.secrets().create(KEY, managed(name, 6), 0);

        assertThat(Json.parse(storage.list().getFirst().json()).findValue(name)).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ",\"data\":{oops}}",
                "}}",
                "}{}",
                ",\"data\":5}",
                ",\"data\":{\"a\":\"?\"}}",
                ",\"immutable\":1}"
            })
    void aWatchSkipsAValueThatOnlyBeginsLikeAnObject(String end) throws Exception {
        kv.put(KEY, (HEAD + end).getBytes(UTF_8), 0);
        storage.create("good");

        try (ObjectWatch watch =
                storage.secrets().watch(Selection.all(TestStorage.PREFIX), -1, false, null)) {
            assertThat(watch.next(Duration.ZERO)).singleElement().asString().contains("good");
        }
        assertThatThrownBy(storage::list).hasMessageContaining(KEY);
    }

    @Test
    void lineBreaksInAValueDoNotReachAWatchsLines() {
        kv.put(KEY, (HEAD + ",\n\"type\":\"Opaque\"}").getBytes(UTF_8), 0);

        assertThat(storage.list().getFirst().json())
                .asString(UTF_8)
                .contains("Opaque")
                .doesNotContain("\n");
    }
}
