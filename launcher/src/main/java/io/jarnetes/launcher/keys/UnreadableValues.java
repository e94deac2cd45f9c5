package io.jarnetes.launcher.keys;

import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.apiserver.server.storage.encryption.Encryption;
import io.jarnetes.apiserver.server.storage.encryption.ProviderChain;
import io.jarnetes.apiserver.server.storage.encryption.Transformer;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.base.Load;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.launcher.directory.ExtraArgs;
import io.jarnetes.launcher.network.ApiProbe;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The objects in a running etcd that the encryption configuration can't read. */
public final class UnreadableValues implements AutoCloseable {

    private static final int PAGE_VALUES = 50;
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);
    private static final Duration START_LIMIT = Duration.ofSeconds(15);
    private static final long LOOK_NANOS = 200_000_000;

    private final String root;
    private final String secrets;
    private final EncryptionFiles files;
    private final Encryption encryption;
    private final List<byte[]> keys;
    private final List<ApiProbe> members = new ArrayList<>();

    /**
     * @param rewritten the value encoded for the current configuration; null if no known key
     *     decrypts it
     */
    public record Item(String key, byte[] stored, String revision, byte @Nullable [] rewritten) {

        public boolean isLost() {
            return rewritten == null;
        }
    }

    /**
     * @throws IOException if the configuration, or the certificate for etcd, can't be used
     */
    public UnreadableValues(ClusterPki cluster, EncryptionFiles files) throws IOException {
        this.root = ExtraArgs.etcdPrefix(cluster.options().components()) + "/";
        this.secrets = root + "secrets/";
        this.files = files;
        this.encryption = Encryption.read(files.inUse());
        this.keys = files.keys();
        PkiDirectory pki = cluster.options().insecureEtcd() ? null : cluster.directory();
        try {
            for (String url : cluster.lines().etcdEndpoints()) {
                members.add(ApiProbe.member(url, pki, Load.stretch(ANSWER_LIMIT)));
            }
        } catch (UserException | TlsException | IllegalStateException e) {
            close();
            throw new IOException(Sentence.of(e), e);
        }
    }

    /** Gives an etcd that has just been restarted the time to elect a leader. */
    void awaitEtcd() {
        long end = System.nanoTime() + Load.stretch(START_LIMIT).toNanos();
        while (members.stream()
                        .noneMatch(member -> member.get("/health?exclude=NOSPACE").isPresent())
                && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    public List<Item> find() throws IOException {
        String prefix = files.onlySecrets() ? secrets : root;
        // The range ends at '0', which follows '/' in ASCII.
        String end = base64(prefix.substring(0, prefix.length() - 1) + "0");
        List<Item> found = new ArrayList<>();
        String from = prefix;
        JsonNode page;
        do {
            page =
                    call(
                            "range",
                            Map.of("key", base64(from), "range_end", end, "limit", PAGE_VALUES));
            for (JsonNode pair : page.path("kvs")) {
                String key = new String(bytes(pair, "key"), StandardCharsets.ISO_8859_1);
                transformer(encryption, root, key)
                        .flatMap(by -> ifUnreadable(key, pair, by))
                        .ifPresent(found::add);
                from = key + "\0";
            }
        } while (page.path("more").asBoolean(false));
        return found;
    }

    /** The transformer for an etcd key; empty if the key belongs to no resource. */
    public static Optional<Transformer> transformer(
            Encryption encryption, String root, String key) {
        if (!key.startsWith(root)) {
            return Optional.empty();
        }
        if (key.startsWith(root + "secrets/")) {
            return Optional.of(encryption.transformer("", "secrets"));
        }
        for (ResourceDefinition each : ResourceTable.known().all()) {
            if (each.isStored() && key.startsWith(root + each.storagePrefix() + "/")) {
                return Optional.of(encryption.transformer(each.group(), each.plural()));
            }
        }
        String[] custom = key.substring(root.length()).split("/", 3);
        return custom.length == 3 && custom[0].contains(".")
                ? Optional.of(encryption.transformer(custom[0], custom[1]))
                : Optional.empty();
    }

    private Optional<Item> ifUnreadable(String rawKey, JsonNode pair, Transformer present) {
        String key = new String(bytes(pair, "key"), StandardCharsets.UTF_8);
        byte[] stored = bytes(pair, "value");
        StoredValues.Encoding encoding = StoredValues.encoding(stored);
        if (read(present, key, stored).isPresent()
                || (!encoding.encrypted() && !isObject(key, stored))) {
            return Optional.empty();
        }
        // The encryption key may have been renamed, so try every known key under the stored name.
        Optional<byte[]> plain =
                !encoding.encrypted()
                        ? Optional.of(stored)
                        : keys.stream()
                                .flatMap(secret ->
                                        ProviderChain.of(
                                                encoding.provider(), encoding.keyName(), secret)
                                                .stream())
                                .flatMap(old -> read(old, key, stored).stream())
                                .filter(each -> isObject(key, each))
                                .findFirst();
        return Optional.of(
                new Item(
                        rawKey,
                        stored,
                        pair.path("mod_revision").asString(""),
                        plain.map(each -> present.toStorage(each, key)).orElse(null)));
    }

    private static Optional<byte[]> read(Transformer by, String key, byte[] stored) {
        try {
            // AES-CBC has no checksum, so a wrong key sometimes yields noise instead of an error.
            return Optional.of(by.fromStorage(stored, key).bytes())
                    .filter(plain -> !StoredValues.encoding(plain).format().equals("text"));
        } catch (StorageException e) {
            return Optional.empty();
        }
    }

    private static boolean isObject(String key, byte[] plain) {
        try {
            return StoredValues.inClear().read(key, plain).object() != null;
        } catch (StorageException e) {
            return false;
        }
    }

    /** Stores the rewritten value, or deletes a lost one, unless it has changed meanwhile. */
    void resolve(Item item) throws IOException {
        String key = base64(item.key());
        byte[] value = item.rewritten();
        Map<String, Object> write =
                value == null
                        ? Map.of("request_delete_range", Map.of("key", key))
                        : Map.of(
                                "request_put",
                                Map.of(
                                        "key",
                                        key,
                                        "value",
                                        Base64.getEncoder().encodeToString(value),
                                        "ignore_lease",
                                        true));
        Map<String, Object> unchanged =
                Map.of("key", key, "target", "MOD", "mod_revision", item.revision());
        call("txn", Map.of("compare", List.of(unchanged), "success", List.of(write)));
    }

    private JsonNode call(String method, Map<String, Object> request) throws IOException {
        for (int tried = 0; tried < members.size(); tried++) {
            Optional<JsonNode> answer = members.getFirst().post("/v3/kv/" + method, request);
            if (answer.isPresent()) {
                return answer.get();
            }
            Collections.rotate(members, -1);
        }
        throw new IOException("etcd doesn't answer, or refuses the request");
    }

    private static byte[] bytes(JsonNode pair, String field) {
        return Base64.getDecoder().decode(pair.path(field).asString(""));
    }

    private static String base64(String key) {
        return Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Names the first item, and counts the others. */
    public static String describe(List<Item> items) {
        return items.getFirst().key()
                + (items.size() > 1 ? " and " + (items.size() - 1) + " more" : "");
    }

    @Override
    public void close() {
        members.forEach(ApiProbe::close);
        encryption.close();
    }
}
