package io.jarnetes.backup.snapshot;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.backup.files.Backup;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.keys.EncryptionFiles;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.StoreReader;
import io.jarnetes.os.Platform;
import io.jarnetes.text.SavedText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The EncryptionConfigurations of a data directory. One that a restore replaces is kept for good,
 * because older snapshots need it.
 */
public final class EncryptionKeys {

    private final Path dir;
    private final Path pki;
    private final EncryptionFiles known;

    EncryptionKeys(Path dir, Remembered remembered) {
        this.dir = dir;
        this.pki = dir.resolve("pki");
        this.known = new EncryptionFiles(dir, remembered);
    }

    /**
     * The keys for a backup that lies inside a data directory, such as a member's folder or
     * replaced data.
     */
    public static Optional<Path> around(Backup backup) {
        if (Backup.isStream(backup.source())) {
            return Optional.empty();
        }
        for (Path dir = backup.source().toAbsolutePath().normalize().getParent();
                dir != null;
                dir = dir.getParent()) {
            Remembered remembered = Remembered.read(dir);
            if (remembered.exists()) {
                EncryptionKeys keys = new EncryptionKeys(dir, remembered);
                return keys.find(keys.lastUsed(), backup.store())
                        .or(() -> Optional.of(keys.lastUsed()).filter(Files::isReadable));
            }
        }
        return Optional.empty();
    }

    /** Whether a backup is a present member's folder, or a part of it. */
    boolean belongTo(Path source) {
        Path path = source.toAbsolutePath().normalize();
        return CommandLines.ofLastStart(dir).members().stream()
                .anyMatch(
                        member -> path.equals(member.folder()) || path.startsWith(member.files()));
    }

    Path usual() {
        return known.usual();
    }

    Path lastUsed() {
        return known.inUse();
    }

    /** The first file that decrypts everything in the store, beginning with {@code preferred}. */
    Optional<Path> find(Path preferred, StoreReader store) {
        List<Path> files = new ArrayList<>(List.of(preferred, usual(), lastUsed()));
        files.addAll(known.copies());
        files.addAll(known.ofEarlierClusters());
        return files.stream().distinct().filter(file -> decrypts(file, store)).findFirst();
    }

    /** False too if the file is missing or invalid. */
    public static boolean decrypts(Path file, StoreReader store) {
        try {
            return decrypts(StoredValues.decryptedBy(file), store);
        } catch (IOException e) {
            return false;
        }
    }

    static boolean decrypts(StoredValues keys, StoreReader store) {
        boolean[] all = {true};
        store.values("", "", 0, pair -> all[0] = decrypts(keys, pair));
        return all[0];
    }

    /** The number of current values that the keys don't decrypt. */
    static long undecrypted(StoredValues keys, StoreReader store) {
        long[] count = {0};
        store.values(
                "",
                "",
                0,
                pair -> {
                    count[0] += decrypts(keys, pair) ? 0 : 1;
                    return true;
                });
        return count[0];
    }

    private static boolean decrypts(StoredValues keys, Pair pair) {
        byte[] value = pair.value();
        try {
            // With AES-CBC, a wrong key sometimes gives garbage instead of an error.
            return value == null
                    || !StoredValues.encoding(value).encrypted()
                    || keys.read(pair.key(), value).object() != null;
        } catch (StorageException e) {
            return false;
        }
    }

    static boolean same(Path one, Path other) {
        try {
            return Files.mismatch(one, other) < 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** Copies the usual file before it is replaced; returns the copy, if there is such a file. */
    Optional<Path> keepUsual() {
        if (!Files.exists(usual())) {
            return Optional.empty();
        }
        try {
            Path kept = known.copyOfUsual();
            copy(usual(), kept);
            Platform.current().syncDirectory(pki);
            return Optional.of(kept);
        } catch (IOException e) {
            throw UserException.because("the present keys can't be kept", e);
        }
    }

    /** The copy is private, and safely on the disk. */
    static void copy(Path from, Path to) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(SavedText.bytes(from));
        try (FileChannel out =
                Platform.current()
                        .openPrivate(
                                to, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE))) {
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
            out.force(true);
        }
    }
}
