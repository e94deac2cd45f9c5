package io.jarnetes.apiserver.server.storage.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.RawTree;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.storage.encryption.EncryptionConfig;
import io.jarnetes.apiserver.server.storage.encryption.ProviderChain;
import io.jarnetes.apiserver.server.storage.encryption.Transformer;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the values of API servers in etcd, for tools that work without a server. It reads every
 * resource in its stored version, also those that upstream's API servers have written.
 */
public final class StoredValues {

    private static final Pattern ENCRYPTED =
            Pattern.compile("k8s:enc:([a-z]+):(v[0-9]+):([^:]*):.*", Pattern.DOTALL);

    /**
     * The prefix of an encrypted value, which includes the name of the key, is shorter than this.
     */
    private static final int LONGEST_PREFIX = 512;

    private static final GroupVersionKind NAMED_INSIDE = new GroupVersionKind("", "", "");

    private final TreeCodec codec = TreeCodec.of(Schema.builtIn());
    private final Transformer transformer;

    private StoredValues(Transformer transformer) {
        this.transformer = transformer;
    }

    /**
     * How a value was written.
     *
     * @param provider {@code aescbc}, {@code kms} and so on; empty for unencrypted values
     * @param keyName of the provider's key
     * @param format {@code JSON}, {@code protobuf} or {@code text}; empty for encrypted values
     */
    public record Encoding(String provider, String keyName, String format) {

        public boolean encrypted() {
            return !provider.isEmpty();
        }
    }

    /**
     * A decoded value.
     *
     * @param format as in {@link Encoding}, but of the decrypted value
     * @param object null for values that aren't objects, such as the number that API servers keep
     *     for compactions
     */
    public record Content(String format, @Nullable ObjectNode object, byte[] plain) {}

    /** For unencrypted values. */
    public static StoredValues inClear() {
        return new StoredValues(ProviderChain.IDENTITY);
    }

    /**
     * Reads with all keys of an {@code EncryptionConfiguration}.
     *
     * @throws IOException when the file can't be read or is invalid
     */
    public static StoredValues decryptedBy(Path config) throws IOException {
        try {
            return new StoredValues(
                    EncryptionConfig.anyKey(
                            config.toString(),
                            Yaml.text(Files.readAllBytes(config)),
                            new SecureRandom()));
        } catch (IllegalArgumentException | YamlException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The encoding of a value, as far as it is visible without a key. */
    public static Encoding encoding(byte[] value) {
        String start = new String(value, 0, Math.min(value.length, LONGEST_PREFIX), UTF_8);
        Matcher encrypted = ENCRYPTED.matcher(start);
        if (encrypted.matches()) {
            return new Encoding(encrypted.group(1), encrypted.group(3), "");
        }
        if (StorageCodec.isProtobuf(value)) {
            return new Encoding("", "", "protobuf");
        }
        return new Encoding("", "", start.startsWith("{") ? "JSON" : "text");
    }

    /**
     * @param key the whole etcd key, which some providers authenticate together with the value
     * @throws StorageException CORRUPT when no key fits, or a protobuf message can't be read
     */
    public Content read(String key, byte[] value) {
        byte[] plain = transformer.fromStorage(value, key).bytes();
        try {
            if (StorageCodec.isProtobuf(plain)) {
                ObjectNode object = codec.decode(plain, MediaType.PROTOBUF, NAMED_INSIDE).object();
                return new Content("protobuf", object, plain);
            }
        } catch (DecodeException e) {
            throw new StorageException(
                    StorageException.Kind.CORRUPT, String.valueOf(e.getMessage()), e);
        }
        try {
            if (RawTree.read(plain, MediaType.JSON).tree() instanceof ObjectNode object) {
                return new Content("JSON", object, plain);
            }
        } catch (DecodeException e) {
            // Some values below /registry aren't objects.
        }
        return new Content("text", null, plain);
    }
}
