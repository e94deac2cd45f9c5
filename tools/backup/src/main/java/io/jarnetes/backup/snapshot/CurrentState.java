package io.jarnetes.backup.snapshot;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.values.ValueText;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.cluster.directory.TemporaryFolder;
import io.jarnetes.etcd.access.reader.StoreReader;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import io.jarnetes.text.SavedText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Makes the files of a snapshot for other people, which have nothing of the cluster's past. */
record CurrentState(TemporaryFolder folder) {

    /** Every provider accepts this length. */
    private static final int KEY_BYTES = 32;

    /** A copy with only the current value of each key, and without free pages. */
    Path database(Path whole) {
        Path copy = folder.newFile("compacted.db");
        try (OutputStream out = Files.newOutputStream(copy)) {
            Files.copy(whole, out);
        } catch (IOException e) {
            throw folder.unwritable(e);
        }
        Options options = Options.DEFAULTS.withNoSync(true);
        try (Backend backend =
                Backend.open(Disk.real(), copy, options, BackendOptions.defaults())) {
            Mvcc store = Mvcc.open(backend, Lessor.open(backend, 1, System::nanoTime));
            if (store.compactRevision() < store.revision()) {
                store.compact(store.revision());
            }
            do {
                backend.commit();
            } while (store.compactStep());
            backend.commit();
            backend.defrag();
            return withoutReserve(backend);
        }
    }

    /** A database's file grows in large steps, and a snapshot has only the pages in use. */
    private Path withoutReserve(Backend backend) {
        Path file = folder.newFile("current.db");
        try (Backend.Snapshot snapshot = backend.snapshot();
                FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE)) {
            snapshot.writeTo(out);
            return file;
        } catch (IOException e) {
            throw folder.unwritable(e);
        }
    }

    /**
     * A copy of an EncryptionConfiguration in which each key that no current value needs is a new,
     * random one. So the copy encrypts the same resources in the same way. It has no comments,
     * because people keep former keys there.
     *
     * @return null if no value is encrypted
     */
    @Nullable Path keys(Path all, StoreReader store) throws IOException {
        if (EncryptionKeys.decrypts(StoredValues.inClear(), store)) {
            return null;
        }
        long lost = EncryptionKeys.undecrypted(StoredValues.decryptedBy(all), store);
        JsonNode config = Yaml.read(SavedText.readAsUtf8(all)).tree();
        Path copy = folder.newFile("current-keys.yaml");
        for (JsonNode key : config.findParents("secret")) {
            JsonNode secret = ((ObjectNode) key).replace("secret", newSecret());
            write(config, copy);
            if (EncryptionKeys.undecrypted(StoredValues.decryptedBy(copy), store) > lost) {
                ((ObjectNode) key).set("secret", secret);
            }
        }
        write(config, copy);
        return copy;
    }

    private static JsonNode newSecret() {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return StringNode.valueOf(Base64.getEncoder().encodeToString(key));
    }

    private static void write(JsonNode config, Path file) throws IOException {
        Files.writeString(file, ValueText.yaml((ObjectNode) config));
    }
}
