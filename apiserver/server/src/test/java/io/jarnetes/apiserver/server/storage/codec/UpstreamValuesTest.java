package io.jarnetes.apiserver.server.storage.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.RawTree;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.defaults.Defaults;
import io.jarnetes.kubemodel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.node.ObjectNode;

/** Tests that values of upstream's API server are read exactly as that server reads them. */
class UpstreamValuesTest {

    private static final Path VALUES = Path.of("src/test/testdata/stored/upstream-1.34.txt");
    private static final int KEY_BYTES = 32;

    private final TreeCodec codec = TreeCodec.of(Schema.builtIn());

    @TempDir Path dir;

    /**
     * @param served the object as the server that stored it returns it
     */
    private record Value(String key, byte[] stored, String served) {

        String cipher() {
            return StoredValues.encoding(stored).provider();
        }

        @Override
        public String toString() {
            return key;
        }
    }

    private static List<Value> values() throws IOException {
        List<String> lines =
                Files.readAllLines(VALUES).stream().filter(line -> !line.startsWith("#")).toList();
        List<Value> values = new ArrayList<>();
        for (int i = 0; i < lines.size(); i += 3) {
            byte[] stored = Base64.getDecoder().decode(lines.get(i + 1));
            values.add(new Value(lines.get(i), stored, lines.get(i + 2)));
        }
        return values;
    }

    @ParameterizedTest
    @MethodSource("values")
    void valuesAreServedAsByUpstream(Value value) throws Exception {
        ObjectNode served =
                (ObjectNode) RawTree.read(value.served().getBytes(UTF_8), MediaType.JSON).tree();
        GroupVersionKind hub = GroupVersionKind.of(served);
        StorageCodec storage = storage(hub);
        byte[] plain = stored(value).plain();
        assertThat(storage.decode(plain).json()).asString().isEqualTo(value.served());
        // Encoded as a server with --storage-media-type=application/json does it.
        ObjectNode tree = codec.decode(plain, MediaType.PROTOBUF, hub).object();
        assertThat(storage.decode(codec.encode(tree, MediaType.JSON)).json())
                .asString()
                .isEqualTo(value.served());
    }

    @Test
    void apiServicesAreAlwaysStoredAsJson() {
        ObjectNode object =
                Json.of("kind", "APIService", "apiVersion", "apiregistration.k8s.io/v1");
        assertThat(storage(GroupVersionKind.of(object)).encode(object)).asString().startsWith("{");
    }

    private StorageCodec storage(GroupVersionKind hub) {
        return new StorageCodec(
                codec,
                new Defaults(Schema.builtIn(), InstantSource.system()),
                hub,
                hub,
                VersionConverter.SAME_SHAPE,
                MediaType.PROTOBUF);
    }

    private StoredValues.Content stored(Value value) throws IOException {
        if (value.cipher().isEmpty()) {
            return StoredValues.inClear().read(value.key(), value.stored());
        }
        byte[] key = new byte[KEY_BYTES];
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) i;
        }
        Path config =
                Files.writeString(
                        dir.resolve("config.yaml"),
                        """
                        apiVersion: apiserver.config.k8s.io/v1
                        kind: EncryptionConfiguration
                        resources:
                        - resources: [secrets]
                          providers: [{%s: {keys: [{name: one, secret: %s}]}}]
                        """
                                .formatted(
                                        value.cipher(), Base64.getEncoder().encodeToString(key)));
        return StoredValues.decryptedBy(config).read(value.key(), value.stored());
    }
}
