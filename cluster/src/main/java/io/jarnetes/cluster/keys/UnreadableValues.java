package io.jarnetes.cluster.keys;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.apiserver.server.storage.encryption.Encryption;
import io.jarnetes.apiserver.server.storage.encryption.ProviderChain;
import io.jarnetes.apiserver.server.storage.encryption.Transformer;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.base.Load;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.observe.ObservedMember;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.observe.UpstreamTexts;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.reader.MemberReader;
import io.jarnetes.etcd.access.reader.MemberReader.Stored;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The objects in a running etcd that the encryption configuration can't read. */
public final class UnreadableValues implements AutoCloseable {

    private static final Duration START_LIMIT = Duration.ofSeconds(15);
    private static final long LOOK_NANOS = 200_000_000;

    private final String root;
    private final String secrets;
    private final EncryptionFiles files;
    private final Encryption encryption;
    private final List<byte[]> keys;
    private final List<ObservedMember> members = new ArrayList<>();

    /**
     * @param sameName whether the configuration has a key with the stored provider and name
     * @param rewritten the value encoded for the current configuration; null if no known key
     *     decrypts it
     */
    public record Item(Stored stored, boolean sameName, byte @Nullable [] rewritten) {
        public String key() {
            return stored.name();
        }

        public boolean isLost() {
            return rewritten == null;
        }
    }

    /**
     * @throws IOException if the configuration can't be used
     */
    public UnreadableValues(Observer observer, EncryptionFiles files) throws IOException {
        this.root = observer.etcdPrefix() + "/";
        this.secrets = root + "secrets/";
        this.files = files;
        this.encryption = Encryption.read(files.inUse());
        this.keys = files.keys();
        observer.lines().voters().forEach(name -> observer.member(name).ifPresent(members::add));
    }

    /** Gives an etcd that has just been restarted the time to elect a leader. */
    void awaitEtcd() {
        long end = System.nanoTime() + Load.stretch(START_LIMIT).toNanos();
        while (members.stream().noneMatch(ObservedMember::isCurrentNow)
                && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    public List<Item> find() throws IOException {
        String prefix = files.onlySecrets() ? secrets : root;
        List<Item> found = new ArrayList<>();
        call(etcd -> {
            found.clear();
            etcd.scan(
                    prefix,
                    pair ->
                            transformer(encryption, root, pair.name())
                                    .flatMap(by -> ifUnreadable(pair, by))
                                    .ifPresent(found::add));
        });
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
        return KeyResource.of(key.substring(root.length()))
                .map(type -> encryption.transformer(type.group(), type.plural()));
    }

    /** Whether another configuration decrypts one of these values. */
    public boolean decryptsAny(Path config, List<Item> items) {
        try (Encryption other = Encryption.read(config)) {
            return items.stream()
                    .map(Item::stored)
                    .filter(pair -> StoredValues.encoding(pair.value()).encrypted())
                    .anyMatch(pair ->
                            read(other, pair)
                                    .filter(plain -> isObject(pair.name(), plain))
                                    .isPresent());
        } catch (IOException missingOrInvalid) {
            return false;
        }
    }

    /** Empty if no known key decrypts the value. */
    Optional<byte[]> plain(Stored pair) {
        return read(encryption, pair).or(() -> withAnyKey(pair.name(), pair.value()));
    }

    private Optional<byte[]> read(Encryption config, Stored pair) {
        return transformer(config, root, pair.name())
                .flatMap(by -> read(by, pair.name(), pair.value()));
    }

    private Optional<Item> ifUnreadable(Stored pair, Transformer present) {
        String key = pair.name();
        byte[] stored = pair.value();
        StoredValues.Encoding encoding = StoredValues.encoding(stored);
        if (read(present, key, stored).isPresent()
                || (!encoding.encrypted() && !isObject(key, stored))) {
            return Optional.empty();
        }
        Optional<byte[]> plain = withAnyKey(key, stored);
        return Optional.of(
                new Item(
                        pair,
                        present.hasKeyFor(stored),
                        plain.map(each -> present.toStorage(each, key)).orElse(null)));
    }

    /**
     * The encryption key may have been renamed, so this tries every known key under the stored
     * name.
     */
    private Optional<byte[]> withAnyKey(String key, byte[] stored) {
        StoredValues.Encoding encoding = StoredValues.encoding(stored);
        return !encoding.encrypted()
                ? Optional.of(stored)
                : keys.stream()
                        .flatMap(secret ->
                                ProviderChain.of(encoding.provider(), encoding.keyName(), secret)
                                        .stream())
                        .flatMap(old -> read(old, key, stored).stream())
                        .filter(each -> isObject(key, each))
                        .findFirst();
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
        call(etcd -> etcd.replace(item.stored(), item.rewritten()));
    }

    void call(Consumer<MemberReader> request) throws IOException {
        for (int tried = 0; tried < members.size(); tried++) {
            try {
                if (members.getFirst().isCurrentNow()) {
                    call(members.getFirst(), request);
                    return;
                }
            } catch (ClientException e) {
                // The next member may answer.
            } catch (TlsException e) {
                throw new IOException(Sentence.of(e), e);
            }
            Collections.rotate(members, -1);
        }
        throw new IOException("etcd doesn't answer, or refuses the request");
    }

    /** Uses the API server's certificate only if etcd demands it, because it may be damaged too. */
    private static void call(ObservedMember member, Consumer<MemberReader> request) {
        try {
            request.accept(member.reader());
        } catch (ClientException e) {
            if (UpstreamTexts.etcdError(e) != UpstreamTexts.EtcdError.DENIED) {
                throw e;
            }
            request.accept(member.asApiServer());
        }
    }

    /** Names the first item, and counts the others. */
    public static String describe(List<Item> items) {
        return items.getFirst().key()
                + (items.size() > 1 ? " and " + (items.size() - 1) + " more" : "");
    }

    @Override
    public void close() {
        encryption.close();
    }
}
