package io.jarnetes.apiserver.server.storage.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.storage.codec.StoredValues.Content;
import io.jarnetes.apiserver.server.storage.codec.StoredValues.Encoding;
import io.jarnetes.apiserver.server.storage.encryption.Encryption;
import io.jarnetes.apiserver.server.storage.encryption.Transformer;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.kubemodel.GoJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Tests how values in {@code /registry} are read with the file that has the keys. */
class StoredValuesTest {

    private static final String KEY = "/registry/secrets/default/s";

    @TempDir Path dir;

    private static ObjectNode secret() {
        ObjectNode secret = JsonNodeFactory.instance.objectNode();
        secret.put("kind", "Secret").put("apiVersion", "v1");
        secret.putObject("metadata").put("name", "s");
        secret.putObject("data").put("a", "Yg==");
        return secret;
    }

    private static byte[] stored(MediaType type) {
        return TreeCodec.of(Schema.builtIn()).encode(secret(), type);
    }

    @Test
    void numbersOfAnySizeKeepTheirText() {
        String json =
                "{\"a\":18446744073709552000,\"b\":1E+400,\"c\":12e6,\"d\":0."
                        + "3".repeat(1100)
                        + "}";
        ObjectNode object = StoredValues.inClear().read(KEY, json.getBytes(UTF_8)).object();
        assertThat(GoJson.text(Objects.requireNonNull(object))).isEqualTo(json);
    }

    private Path config(String resources, String provider) throws IOException {
        return Files.writeString(
                dir.resolve("config.yaml"),
                """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources:
                - resources: [%s]
                  providers:
                  - %s
                  - kms: {apiVersion: v2, name: plugin, endpoint: "unix:///none"}
                """
                        .formatted(resources, provider));
    }

    private static String keys(String name) {
        String secret = Base64.getEncoder().encodeToString(new byte[32]);
        return "{keys: [{name: %s, secret: %s}]}".formatted(name, secret);
    }

    @Test
    void readsJsonAndProtobuf() {
        StoredValues values = StoredValues.inClear();
        for (MediaType type : new MediaType[] {MediaType.JSON, MediaType.PROTOBUF}) {
            byte[] value = stored(type);
            Content content = values.read(KEY, value);
            assertThat(content.object()).isEqualTo(secret());
            assertThat(content.format()).isEqualTo(StoredValues.encoding(value).format());
        }
        Content number = values.read("compact_rev_key", "1234".getBytes(UTF_8));
        assertThat(number.object()).isNull();
        assertThat(number.format()).isEqualTo("text");
    }

    /**
     * Values can be read whatever resource the keys are configured for, and even if the
     * configuration also has a plugin.
     */
    @ParameterizedTest
    @ValueSource(strings = {"aescbc", "aesgcm", "secretbox"})
    void readsEncryptedValues(String provider) throws IOException {
        Path config = config("secrets", provider + ": " + keys("one"));
        Files.writeString(config, Files.readString(config).replaceAll("(?m)^  - kms.*\n", ""));
        Transformer server = Encryption.read(config).transformer("", "secrets");
        byte[] value = server.toStorage(stored(MediaType.PROTOBUF), KEY);
        assertThat(StoredValues.encoding(value)).isEqualTo(new Encoding(provider, "one", ""));
        StoredValues values =
                StoredValues.decryptedBy(config("configmaps", provider + ": " + keys("one")));
        assertThat(values.read(KEY, value).object()).isEqualTo(secret());
        assertThatThrownBy(() -> StoredValues.inClear().read(KEY, value))
                .isInstanceOf(StorageException.class);
        StoredValues others =
                StoredValues.decryptedBy(config("secrets", provider + ": " + keys("two")));
        assertThatThrownBy(() -> others.read(KEY, value)).isInstanceOf(StorageException.class);
    }

    @Test
    void recognizesValuesOfKmsPlugins() {
        assertThat(StoredValues.encoding("k8s:enc:kms:v2:vault:\0\1".getBytes(UTF_8)))
                .isEqualTo(new Encoding("kms", "vault", ""));
    }

    @Test
    void aFollowedFileMayBeBrokenRepairedAndLost() throws IOException {
        Path config = config("secrets", "aesgcm: " + keys("one"));
        String good = Files.readString(config).replaceAll("(?m)^  - kms.*\n", "");
        byte[] value =
                Encryption.read(Files.writeString(config, good))
                        .transformer("", "secrets")
                        .toStorage(stored(MediaType.JSON), KEY);
        StoredValues values = StoredValues.following(Files.writeString(config, "{"));
        assertThatThrownBy(() -> values.read(KEY, value)).hasMessageContaining("missing");
        Files.writeString(config, good);
        assertThat(values.read(KEY, value).object()).isEqualTo(secret());
        Files.delete(config);
        assertThat(values.read(KEY, value).object()).isEqualTo(secret());
    }
}
