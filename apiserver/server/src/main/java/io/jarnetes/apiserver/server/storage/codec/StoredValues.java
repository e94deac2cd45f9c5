package io.jarnetes.apiserver.server.storage.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Suppliers;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.RawTree;
import io.jarnetes.apiserver.schema.codec.StoredDecoder;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.conversion.Conversion;
import io.jarnetes.apiserver.schema.defaults.Defaults;
import io.jarnetes.apiserver.server.storage.encryption.EncryptionConfig;
import io.jarnetes.apiserver.server.storage.encryption.ProviderChain;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the values of API servers in etcd, for tools that work without a server. It reads every
 * resource in its stored version, also those that upstream's API servers have written. Versions
 * that Kubernetes has removed are read as their successors.
 */
public final class StoredValues {

    /** A colon ends the key's name, except within a time, after which k3s names its keys. */
    private static final Pattern ENCRYPTED =
            Pattern.compile(
                    "k8s:enc:([a-z]+):(v[0-9]+):([^:]*(?:(?<=T\\d\\d):\\d\\d:\\d\\d(?:Z|[+-]\\d\\d:\\d\\d))?):.*",
                    Pattern.DOTALL);

    /** gzip, zip or tar. OpenShift saves its keys in one. */
    private static final Pattern ARCHIVE =
            Pattern.compile("\\x1f\\x8b|PK\\x03\\x04|.{257}ustar[\\x00 ][0 ]", Pattern.DOTALL);

    private static final Pattern STABLE = Pattern.compile("(.*/)?v[0-9]+");

    /**
     * The prefix of an encrypted value, which includes the name of the key, is shorter than this.
     */
    private static final int LONGEST_PREFIX = 512;

    private final Schema schema = Schema.builtIn();
    private final TreeCodec codec = TreeCodec.of(schema);
    private final Supplier<Defaults> defaults =
            Suppliers.memoize(() -> new Defaults(schema, InstantSource.system()));
    private final ServedForm form =
            new ServedForm(
                    codec, object -> defaults.get().apply(object), new Conversion(codec)::convert);
    private final Supplier<ProviderChain> keys;
    private final @Nullable Path keyFile;

    private StoredValues(Supplier<ProviderChain> keys, @Nullable Path keyFile) {
        this.keyFile = keyFile;
        this.keys = keys;
    }

    /**
     * How a value was written.
     *
     * @param provider {@code aescbc}, {@code kms} and so on; empty for unencrypted values
     * @param keyName of the provider's key
     * @param format {@code JSON}, {@code protobuf}, {@code CBOR} or {@code text}; empty for
     *     encrypted values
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
     * @param partial whether the object had fields that this version doesn't know, and has dropped
     */
    public record Content(
            String format, @Nullable ObjectNode object, byte[] plain, boolean partial) {}

    /** For unencrypted values. */
    public static StoredValues inClear() {
        return new StoredValues(() -> ProviderChain.IDENTITY, null);
    }

    /**
     * Reads with all keys of an {@code EncryptionConfiguration}.
     *
     * @throws IOException when the file can't be read or is invalid
     */
    public static StoredValues decryptedBy(Path config) throws IOException {
        ProviderChain keys = keysIn(config);
        return new StoredValues(() -> keys, config);
    }

    /**
     * For a reader that outlasts key rotations and repairs. While the file is missing or invalid,
     * it keeps the keys that it has read last.
     */
    public static StoredValues following(Path config) {
        return new StoredValues(new FollowedKeys(config)::current, config);
    }

    private static final class FollowedKeys {
        private final Path config;
        private ProviderChain keys = ProviderChain.IDENTITY;
        private @Nullable FileTime read;

        FollowedKeys(Path config) {
            this.config = config;
        }

        synchronized ProviderChain current() {
            try {
                FileTime modified = Files.getLastModifiedTime(config);
                if (!modified.equals(read)) {
                    keys = keysIn(config);
                    read = modified;
                }
            } catch (IOException e) {
                // Each value that can't be decrypted names the key that it lacks.
            }
            return keys;
        }
    }

    private static ProviderChain keysIn(Path config) throws IOException {
        byte[] bytes = SavedText.bytes(config);
        if (ARCHIVE.matcher(new String(bytes, ISO_8859_1)).lookingAt()) {
            throw new IOException(
                    config
                            + " is an archive; unpack it, and name the EncryptionConfiguration in it");
        }
        try {
            return EncryptionConfig.anyKey(
                    config.toString(), SavedText.text(config, bytes), new SecureRandom());
        } catch (IllegalArgumentException e) {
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
        if (StoredDecoder.isProtobuf(value)) {
            return new Encoding("", "", "protobuf");
        }
        if (StoredDecoder.isCbor(value)) {
            return new Encoding("", "", "CBOR");
        }
        return new Encoding("", "", start.startsWith("{") ? "JSON" : "text");
    }

    /**
     * The plain form of a stored object.
     *
     * @throws StorageException CORRUPT, with a clause that says whether the key is missing or wrong
     */
    public byte[] decrypt(String key, byte[] value) {
        Encoding encoding = encoding(value);
        if (!encoding.encrypted()) {
            return value;
        }
        String name = GoQuote.of(encoding.keyName());
        if (encoding.provider().equals("kms")) {
            throw corrupt("encrypted by the KMS plugin " + name + ", which is never called");
        }
        String how = "encrypted with the %s key %s".formatted(encoding.provider(), name);
        ProviderChain transformer = keys.get();
        try {
            byte[] plain = transformer.fromStorage(value, key).bytes();
            // AES-CBC has no checksum, so a wrong key sometimes yields noise instead of an error.
            if (!encoding(plain).format().equals("text")) {
                return plain;
            }
        } catch (StorageException e) {
            if (!transformer.hasKeyFor(value)) {
                throw corrupt(
                        how
                                + ", which is missing; name its file with --encryption-provider-config");
            }
        }
        throw corrupt(
                how
                        + ", and the key of that name in "
                        + keyFile
                        + " is the wrong key; name another file with --encryption-provider-config");
    }

    private static StorageException corrupt(String why) {
        return new StorageException(StorageException.Kind.CORRUPT, why);
    }

    /**
     * @param key the whole etcd key, which some providers authenticate together with the value
     * @throws StorageException CORRUPT when no key fits, or a protobuf message can't be read
     */
    public Content read(String key, byte[] value) {
        byte[] plain = decrypt(key, value);
        try {
            if (StoredDecoder.isProtobuf(plain) || StoredDecoder.isCbor(plain)) {
                StoredDecoder.Stored decoded = codec.stored().decode(plain);
                ObjectNode object = decoded.object();
                return new Content(
                        encoding(plain).format(),
                        decoded.upgraded() ? form.of(decoded, GroupVersionKind.of(object)) : object,
                        plain,
                        decoded.partial());
            }
        } catch (DecodeException e) {
            throw new StorageException(
                    StorageException.Kind.CORRUPT, String.valueOf(e.getMessage()), e);
        }
        try {
            if (RawTree.read(plain, MediaType.JSON).tree() instanceof ObjectNode object) {
                return new Content("JSON", object, plain, false);
            }
        } catch (DecodeException e) {
            // Some values below /registry aren't objects.
        }
        return new Content("text", null, plain, false);
    }

    /**
     * Like {@link #read}, but a built-in kind is as an API server serves it in the preferred
     * version.
     */
    public Content served(String key, byte[] value) {
        Content content = read(key, value);
        ObjectNode object = content.object();
        if (object == null) {
            return content;
        }
        try {
            Optional<GroupVersionKind> preferred =
                    StoredDecoder.preferred(GroupVersionKind.of(object));
            if (preferred.isEmpty()) {
                return content;
            }
            StoredDecoder.Stored typed = codec.stored().decode(object);
            return new Content(
                    content.format(),
                    form.of(typed, preferred.get()),
                    content.plain(),
                    content.partial() || typed.partial());
        } catch (DecodeException | RuntimeException e) {
            throw undecodable(e);
        }
    }

    /**
     * Like {@link #served}, but for a manifest that any cluster may get. A stable version stays,
     * even if we have its kind only as a beta.
     *
     * @param trim removes what a manifest doesn't have; unknown fields there don't make it partial
     */
    public Content portable(String key, byte[] value, Consumer<JsonNode> trim) {
        Content content = served(key, value);
        ObjectNode object = content.object();
        try {
            if (object != null && !isStable(object.path("apiVersion").asString(""))) {
                String stored = StoredDecoder.apiVersion(content.plain());
                if (isStable(stored)) {
                    object.put("apiVersion", stored);
                }
            }
            boolean partial =
                    content.partial() && codec.stored().decode(content.plain(), trim).partial();
            return new Content(content.format(), object, content.plain(), partial);
        } catch (DecodeException e) {
            throw undecodable(e);
        }
    }

    private static boolean isStable(String apiVersion) {
        return STABLE.matcher(apiVersion).matches();
    }

    /** People can write anything into etcd, and a decoder's message may quote a Secret. */
    public static StorageException undecodable(Exception cause) {
        return new StorageException(
                StorageException.Kind.CORRUPT,
                "can't be decoded, because the value is damaged or of an unknown kind or version",
                cause);
    }
}
