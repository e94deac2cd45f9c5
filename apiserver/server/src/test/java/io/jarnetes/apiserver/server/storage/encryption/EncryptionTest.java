package io.jarnetes.apiserver.server.storage.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Scrape;
import io.jarnetes.text.Digests;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests encryption at rest: the JDK's own ciphers read the values in upstream's format. */
class EncryptionTest {

    private static final String KEY = "/registry/secrets/default/s";

    private static byte[] secret(int seed, int bytes) {
        byte[] secret = new byte[bytes];
        new Random(seed).nextBytes(secret);
        return secret;
    }

    private static String provider(String kind, Object... namesAndSeeds) {
        StringBuilder keys = new StringBuilder();
        for (int i = 0; i < namesAndSeeds.length; i += 2) {
            byte[] secret = secret((Integer) namesAndSeeds[i + 1], 32);
            keys.append(keys.isEmpty() ? "" : ", ")
                    .append("{name: ")
                    .append(namesAndSeeds[i])
                    .append(", secret: ")
                    .append(Base64.getEncoder().encodeToString(secret))
                    .append('}');
        }
        return kind.equals("identity")
                ? "{identity: {}}"
                : "{" + kind + ": {keys: [" + keys + "]}}";
    }

    private static EncryptionConfig config(String resources, String... providers) {
        return EncryptionConfig.parse(
                "f",
                """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources: [{resources: [%s], providers: [%s]}]
                """
                        .formatted(resources, String.join(", ", providers)),
                new SecureRandom());
    }

    private static Transformer secrets(String... providers) {
        return config("secrets", providers).transformer("", "secrets");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void aesCbcValuesHavePrefixIvAndPaddedBlocks() throws Exception {
        byte[] stored = secrets(provider("aescbc", "one", 1)).toStorage(bytes("hello"), KEY);
        String prefix = "k8s:enc:aescbc:v1:one:";
        assertThat(stored).startsWith(bytes(prefix)).hasSize(prefix.length() + 16 + 16);
        Cipher aes = Cipher.getInstance("AES/CBC/PKCS5Padding");
        aes.init(
                Cipher.DECRYPT_MODE,
                new SecretKeySpec(secret(1, 32), "AES"),
                new IvParameterSpec(stored, prefix.length(), 16));
        assertThat(aes.doFinal(stored, prefix.length() + 16, 16)).isEqualTo(bytes("hello"));
    }

    @Test
    void aesGcmValuesHavePrefixNonceAndAuthenticatedData() throws Exception {
        byte[] stored = secrets(provider("aesgcm", "one", 1)).toStorage(bytes("hello"), KEY);
        String prefix = "k8s:enc:aesgcm:v1:one:";
        assertThat(stored).startsWith(bytes(prefix)).hasSize(prefix.length() + 12 + 5 + 16);
        Cipher aes = Cipher.getInstance("AES/GCM/NoPadding");
        aes.init(
                Cipher.DECRYPT_MODE,
                new SecretKeySpec(secret(1, 32), "AES"),
                new GCMParameterSpec(128, stored, prefix.length(), 12));
        aes.updateAAD(bytes(KEY));
        int start = prefix.length() + 12;
        assertThat(aes.doFinal(stored, start, stored.length - start)).isEqualTo(bytes("hello"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"aescbc", "aesgcm", "secretbox", "identity"})
    void roundTripsAndNeverEncryptsTheSameWayTwice(String kind) {
        Random random = new Random(5);
        Transformer transformer = secrets(provider(kind, "one", 1));
        for (int size = 0; size < 70; size++) {
            byte[] plain = new byte[size];
            random.nextBytes(plain);
            byte[] stored = transformer.toStorage(plain, KEY);
            Transformer.Plain read = transformer.fromStorage(stored, KEY);
            assertThat(read.bytes()).as("%s bytes, seed 5", size).isEqualTo(plain);
            assertThat(read.stale()).isFalse();
            if (!kind.equals("identity")) {
                assertThat(transformer.toStorage(plain, KEY)).isNotEqualTo(stored);
            }
        }
    }

    /**
     * The steps of a key rotation: from unencrypted to key 1, to key 2 while 1 can still be read,
     * and back.
     */
    @Test
    void valuesOfAnOlderKeyAreReadableButStale() {
        List<Transformer> steps =
                List.of(
                        secrets(provider("identity")),
                        secrets(provider("aescbc", "k1", 1), provider("identity")),
                        secrets(provider("aescbc", "k2", 2, "k1", 1), provider("identity")),
                        secrets(provider("aesgcm", "k3", 3), provider("aescbc", "k2", 2)),
                        secrets(provider("secretbox", "k4", 4), provider("aesgcm", "k3", 3)),
                        // A different key with the same name.
                        secrets(provider("secretbox", "k4", 5), provider("secretbox", "k4", 4)),
                        secrets(provider("identity"), provider("secretbox", "k4", 5)));
        byte[] stored = bytes("{}");
        for (int i = 0; i < steps.size(); i++) {
            Transformer now = steps.get(i);
            Transformer.Plain read = now.fromStorage(stored, KEY);
            assertThat(read.bytes()).as("step %s", i).isEqualTo(bytes("{}"));
            assertThat(read.stale()).as("step %s", i).isEqualTo(i > 0);
            stored = now.toStorage(read.bytes(), KEY);
            assertThat(now.fromStorage(stored, KEY).stale()).as("step %s", i).isFalse();
        }
    }

    private static void corrupt(Transformer transformer, byte[] stored, String key) {
        assertThatThrownBy(() -> transformer.fromStorage(stored, key))
                .isInstanceOfSatisfying(
                        StorageException.class,
                        e -> {
                            assertThat(e.kind()).isEqualTo(StorageException.Kind.CORRUPT);
                        });
    }

    @Test
    void valuesOfAnUnknownKeyAreNotReadable() {
        byte[] stored = secrets(provider("aescbc", "one", 1)).toStorage(bytes("hello"), KEY);
        corrupt(secrets(provider("aescbc", "two", 2)), stored, KEY);
        corrupt(secrets(provider("identity")), stored, KEY);
        corrupt(secrets(provider("aescbc", "one", 1)), bytes("{}"), KEY);
        byte[] sealed = secrets(provider("aesgcm", "one", 1)).toStorage(bytes("hello"), KEY);
        corrupt(secrets(provider("aesgcm", "one", 2)), sealed, KEY);
    }

    @Test
    void anAesGcmValueIsBoundToItsEtcdKey() {
        Transformer transformer = secrets(provider("aesgcm", "one", 1));
        byte[] stored = transformer.toStorage(bytes("hello"), KEY);
        corrupt(transformer, stored, "/registry/secrets/default/other");
        for (int i = 0; i < stored.length; i++) {
            byte[] changed = stored.clone();
            changed[i] ^= 1;
            corrupt(transformer, changed, KEY);
            corrupt(transformer, Arrays.copyOf(stored, i), KEY);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "secrets,'',secrets,true",
        "secrets,'',configmaps,false",
        "secrets.,'',secrets,true",
        "deployments.apps,apps,deployments,true",
        "deployments.apps,'',deployments,false",
        "deployments,apps,deployments,false",
        "'\"*.\"','',pods,true",
        "'\"*.\"',apps,deployments,false",
        "'\"*.apps\"',apps,deployments,true",
        "'\"*.*\"',batch,jobs,true",
    })
    void patternsMatchAResourceAGroupOrEverything(
            String pattern, String group, String resource, boolean encrypted) {
        byte[] stored =
                config(pattern, provider("aescbc", "one", 1))
                        .transformer(group, resource)
                        .toStorage(bytes("{}"), "/registry/x");
        assertThat(new String(stored, StandardCharsets.ISO_8859_1).startsWith("k8s:enc:"))
                .isEqualTo(encrypted);
    }

    /** The value was encrypted by golang.org/x/crypto/nacl/secretbox. */
    @Test
    void readsSecretboxValuesOfGo() {
        byte[] secret = new byte[32];
        for (int i = 0; i < secret.length; i++) {
            secret[i] = (byte) i;
        }
        byte[] sealed =
                Base64.getDecoder()
                        .decode(
                                "ZGVmZ2hpamtsbW5vcHFyc3R1dnd4eXp710vSSU+LoUXonktNP+Ktu3mb8qBU0uzT"
                                        + "kq5G90Xh1zoSiFzGkMdpId0uI7Ywqaio3g6YbSoX74yUYjcLczOxCq/3y2oy"
                                        + "8lE+bcE8ar6S/Ags6CdNp1po/tHqP4E0sYjyObutcM+WGGqy8+hUWNDR5piw"
                                        + "nR6c+0e6");
        PrefixedCipher cipher = Ciphers.of("secretbox", "one", secret, new SecureRandom());
        assertThat(new String(cipher.cipher().decrypt(sealed, 0, KEY), StandardCharsets.UTF_8))
                .isEqualTo(
                        "{\"kind\":\"Secret\",\"data\":{\"a\":\"a value that is longer than one"
                                + " block of the stream, which has 64 bytes\"}}");
    }

    @Test
    void allEntriesForAResourceCanDecryptIt() {
        EncryptionConfig both =
                EncryptionConfig.parse(
                        "f",
                        "{apiVersion: v1, kind: EncryptionConfig, resources: ["
                                + "{resources: [secrets], providers: ["
                                + provider("aescbc", "one", 1)
                                + "]}, {resources: [secrets], providers: ["
                                + provider("identity")
                                + "]}]}",
                        new SecureRandom());
        assertThat(both.transformer("", "secrets").fromStorage(bytes("{}"), KEY).stale()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    [] | resources: Required value: at least one resources is required
                    [{providers: [{identity: {}}]}] | resources[0].resources: Required value: at least one resources[0].resources is required
                    [{resources: [a]}] | resources[0].providers: Required value: at least one resources[0].providers is required
                    [{resources: ["*"], providers: [{identity: {}}]}] | resources[0].resources[0]: Invalid value: "*": use '*.' to encrypt all the resources from core API group or *.* to encrypt all resources
                    [{resources: [Pods], providers: [{identity: {}}]}] | resources[0].resources[0]: Invalid value: "Pods": resource name should not contain capital letters
                    [{resources: [a, a], providers: [{identity: {}}]}] | resources[0].resources: Invalid value: ["a","a"]: the same resource cannot be specified multiple times
                    [{resources: [a, "*."], providers: [{identity: {}}]}] | resources[0].resources: Invalid value: ["a","*."]: using overlapping resources such as 'secrets' and '*.' in the same resource list is not allowed as they will be masked
                    [{resources: [a.*], providers: [{identity: {}}]}] | resources[0].resources[0]: Invalid value: "a.*": encrypting the same resource across groups is not supported
                    [{resources: [a], providers: [{}]}] | resources[0].providers[0]: Invalid value: {"AESGCM":null,"AESCBC":null,"Secretbox":null,"Identity":null,"KMS":null}: provider does not contain any of the expected providers: KMS, AESGCM, AESCBC, Secretbox, Identity
                    [{resources: [a], providers: [{aescbc: {}}]}] | resources[0].providers[0].aescbc.keys: Required value: at least one keys is required
                    [{resources: [a], providers: [{aescbc: {keys: [{name: k, secret: "?"}]}}]}] | resources[0].providers[0].aescbc.keys[0].secret: Invalid value: "REDACTED": secrets must be base64 encoded
                    [{resources: [a], providers: [{aescbc: {keys: [{secret: c2hvcnQ=}]}}]}] | [resources[0].providers[0].aescbc.keys[0].name: Required value: name is a mandatory field for a key, resources[0].providers[0].aescbc.keys[0].secret: Invalid value: "REDACTED": secret is not of the expected length, got 5, expected one of [16 24 32]]
                    """)
    void invalidConfigurationsGetUpstreamsErrors(String resources, String why) {
        assertThatThrownBy(() -> parse("resources: " + resources))
                .hasMessage("error while parsing file: " + why)
                .message()
                .doesNotContain("c2hvcnQ");
    }

    private static EncryptionConfig parse(String resources) {
        String head = "{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, ";
        return EncryptionConfig.parse("f", head + resources + "}", new SecureRandom());
    }

    @Test
    void reportsOtherErrors() {
        String identity = "providers: [{identity: {}}]}";
        assertThatThrownBy(() ->
                        parse(
                                "resources: [{resources: ['*.*'], "
                                        + identity
                                        + ", {resources: [secrets], "
                                        + identity
                                        + "]"))
                .hasMessage(
                        "error while building transformers: resource \"secrets\" is masked by"
                                + " earlier rule \"*.*\"");
        assertThatThrownBy(
                        () -> parse("resources: [{resources: [a], providers: [{kms: {name: x}}]}]"))
                .hasMessageContaining("the encryption provider kms is not supported yet");
        assertThatThrownBy(() -> parse("resource: []"))
                .hasMessageEndingWith("strict decoding error: unknown field \"resource\"");
        assertThatThrownBy(() ->
                        EncryptionConfig.parse(
                                "f",
                                "keys:\n- name: k\nsecret: s\n- identity: {}\n",
                                new SecureRandom()))
                .hasMessage(
                        "error while parsing file: error decoding encryption provider configuration"
                                + " file \"f\": it is not valid YAML near line 3");
    }

    @Test
    void metricsNameTheFileInUseAndCountReloads(@TempDir Path dir) throws Exception {
        String prefix = "apiserver_encryption_config_controller_";
        String text =
                "{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources:"
                        + " [{resources: [secrets], providers: [{identity: {}}]}]}";
        Path file = Files.writeString(dir.resolve("encryption.yaml"), text);
        Metrics metrics = new Metrics();
        try (Encryption encryption = Encryption.read(file)) {
            encryption.measure(new ReloadMetrics(metrics, "a", () -> Instant.ofEpochSecond(77)));
            encryption.check(Log.none());
            assertThat(metrics.text()).contains(Digests.sha256Hex(text)).doesNotContain("status=");
            for (String next : List.of(text + "\n", "nonsense", "nonsense")) {
                Files.writeString(file, next);
                encryption.check(Log.none());
            }
        }
        Scrape scrape = new Scrape(metrics.text());
        String server = "apiserver_id_hash=sha256:" + Digests.sha256Hex("a");
        assertThat(scrape.sum(prefix + "automatic_reloads_total", server, "status=success"))
                .isEqualTo(1);
        assertThat(scrape.sum(prefix + "automatic_reloads_total", "status=failure")).isEqualTo(2);
        assertThat(scrape.sum(prefix + "automatic_reload_last_timestamp_seconds", "status=success"))
                .isEqualTo(77);
        assertThat(scrape.sum(prefix + "last_config_info")).isEqualTo(1);
        assertThat(
                        scrape.sum(
                                prefix + "last_config_info",
                                "hash=sha256:" + Digests.sha256Hex(text + "\n")))
                .isEqualTo(1);
    }

    @Test
    void reloadsAChangedFileUnlessItIsInvalid(@TempDir Path dir) throws Exception {
        Path file = dir.resolve("encryption.yaml");
        String head =
                "{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources:"
                        + " [{resources: [secrets], providers: [";
        Files.writeString(file, head + provider("identity") + "]}]}");
        try (Encryption encryption = Encryption.read(file)) {
            Transformer secrets = encryption.transformer("", "secrets");
            assertThat(secrets.toStorage(bytes("{}"), KEY)).isEqualTo(bytes("{}"));
            assertThat(encryption.reload()).isFalse();
            Files.writeString(
                    file, head + provider("secretbox", "k", 1) + ", {identity: {}}" + "]}]}");
            encryption.follow(
                    Duration.ofMillis(5), new Supervisor(Log.none(), e -> {}), Log.none());
            Eventually.until(
                    "the new key to be used",
                    () ->
                            new String(
                                            secrets.toStorage(bytes("{}"), KEY),
                                            StandardCharsets.ISO_8859_1)
                                    .startsWith("k8s:enc:secretbox:v1:k:"));
            assertThat(secrets.fromStorage(bytes("{}"), KEY).stale()).isTrue();
            Files.writeString(file, "nonsense");
            assertThatThrownBy(encryption::reload).hasMessageContaining("error decoding");
            assertThat(secrets.toStorage(bytes("{}"), KEY)).startsWith(bytes("k8s:enc:secretbox"));
        }
    }
}
