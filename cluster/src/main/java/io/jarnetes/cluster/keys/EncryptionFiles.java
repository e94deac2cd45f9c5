package io.jarnetes.cluster.keys;

import io.jarnetes.apiserver.server.storage.encryption.Encryption;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.PrivateFile;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.directory.Swap;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.os.Folders;
import io.jarnetes.os.Platform;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.text.Digests;
import io.jarnetes.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The encryption configuration of a data directory, and copies of its earlier versions. The copies
 * are never deleted: older snapshots need them, and so does a key rotation that went wrong.
 */
public final class EncryptionFiles {

    /** The name of the keys in a file of {@code snapshot save}. */
    public static final String IN_SNAPSHOT = "encryption.yaml";

    private static final String FORMER = "former-encryption-config-";

    /** Also finds the keys in a file that is no longer valid YAML. */
    private static final Pattern SECRET =
            Pattern.compile(
                    "secret\"?:\\s*[\"']?([A-Za-z0-9+/]{43}|[A-Za-z0-9+/]{32}|[A-Za-z0-9+/]{22})");

    private static final Pattern FOR_SECRETS =
            Pattern.compile("resources:\\s*(-\\s*secrets|\\[secrets])[\\s,]*providers");

    private final Path pki;
    private final Path snapshots;
    private final Path inUse;
    private final List<Path> former;

    public EncryptionFiles(Path dir, Remembered remembered) {
        this.pki = dir.resolve("pki");
        this.snapshots = DataDirectory.snapshots(dir);
        this.inUse = remembered.encryptionConfig();
        this.former = remembered.formerEncryptionConfigs();
    }

    public static EncryptionFiles of(Path dir) {
        return new EncryptionFiles(dir, Remembered.read(dir));
    }

    /** The file that the API server gets unless a flag names another. */
    public Path usual() {
        return pki.resolve(Swap.KEYS);
    }

    public Path inUse() {
        return inUse;
    }

    /** The user's own files that earlier starts had, newest first. They may be gone. */
    public List<Path> former() {
        return former.stream().filter(file -> !file.equals(inUse)).toList();
    }

    /** The copies of earlier configurations, newest first. */
    public List<Path> copies() {
        return list(pki, name -> name.startsWith(FORMER) && name.endsWith(".yaml"));
    }

    /**
     * The keys of earlier clusters, which a lab keeps for etcdctl's snapshots when it starts over.
     */
    public List<Path> ofEarlierClusters() {
        return list(snapshots.resolve(".keys"), name -> name.startsWith(FORMER));
    }

    private static List<Path> list(Path folder, Predicate<String> names) {
        try (Stream<Path> files = Folders.list(folder)) {
            return files.filter(file -> names.test(String.valueOf(file.getFileName())))
                    .sorted(Comparator.comparingLong(file -> -file.toFile().lastModified()))
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** The path for a copy of the default file, named after a hash of its content. */
    public Path copyOfUsual() throws IOException {
        byte[] digest = Digests.sha256().digest(SavedText.bytes(usual()));
        return pki.resolve(FORMER + HexFormat.of().formatHex(digest, 0, 6) + ".yaml");
    }

    /**
     * Copies the default file if it has changed. A file that the user's flag names isn't copied.
     */
    public void keepUsual() throws IOException {
        if (Files.exists(usual()) && !isNewestCopy(usual())) {
            PrivateFile.write(copyOfUsual(), SavedText.bytes(usual()));
        }
    }

    private boolean isNewestCopy(Path file) {
        List<Path> copies = copies();
        return !copies.isEmpty()
                && Files.exists(file)
                && text(copies.getFirst()).equals(text(file));
    }

    /**
     * Whether the API server would report any unreadable value, so that etcd needn't be scanned. It
     * does if it was started with the current file, and only Secrets are encrypted.
     */
    public boolean isCheckedByApiServer() {
        return isNewestCopy(inUse) && FOR_SECRETS.matcher(text(inUse)).find() && onlySecrets();
    }

    /**
     * Whether all known configurations encrypt only Secrets. False if the YAML has an unusual
     * layout.
     */
    public boolean onlySecrets() {
        return known().noneMatch(
                        text -> FOR_SECRETS.matcher(text).replaceAll("").contains("providers"));
    }

    /**
     * The keys in all known files, including the user's own copies in {@code pki}, and snapshots.
     */
    public List<byte[]> keys() {
        return Stream.concat(
                        known(),
                        list(snapshots, name -> name.endsWith(".zip")).stream()
                                .map(EncryptionFiles::textInSnapshot))
                .flatMap(text -> SECRET.matcher(text).results())
                .map(found -> found.group(1))
                .distinct()
                .map(secret -> Base64.getDecoder().decode(secret))
                .toList();
    }

    private Stream<String> known() {
        return Stream.concat(
                        Stream.concat(Stream.of(inUse), former.stream()),
                        list(pki, name -> name.contains("encryption-config")).stream())
                .map(EncryptionFiles::text);
    }

    private static String textInSnapshot(Path file) {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            ZipEntry entry = zip.getEntry(IN_SNAPSHOT);
            return entry == null
                    ? ""
                    : SavedText.decodeLeniently(zip.getInputStream(entry).readAllBytes());
        } catch (IOException e) {
            return "";
        }
    }

    private static String text(Path file) {
        try {
            return SavedText.decodeLeniently(SavedText.bytes(file));
        } catch (IOException e) {
            return "";
        }
    }

    /** Why the API server would refuse a file. */
    public static Optional<String> fault(Path file) {
        String name = "the encryption configuration " + file;
        try {
            Encryption.read(file).close();
            return Optional.empty();
        } catch (IOException e) {
            // Upstream's messages begin by naming the file several times.
            String why =
                    Sentence.of(e)
                            .replaceFirst("^.*" + Pattern.quote(file.toString()) + "\"?:? ", "");
            return Optional.of(
                    name
                            + (Files.notExists(file)
                                    ? " is missing"
                                    : why.equals("is empty")
                                            ? " is empty"
                                            : " can't be used: " + why));
        }
    }

    /**
     * Replaces a missing or invalid default file with the last valid one, or else with a new key.
     */
    public void repairUsual(PkiDirectory directory, Consumer<String> report) {
        Optional<String> fault = fault(usual());
        if (fault.isEmpty()) {
            return;
        }
        Optional<Path> valid = copies().stream().filter(copy -> fault(copy).isEmpty()).findFirst();
        try {
            if (Files.exists(usual())) {
                Platform.current()
                        .rename(
                                usual(),
                                pki.resolve(
                                        "invalid-encryption-config-"
                                                + System.currentTimeMillis()
                                                + ".yaml"));
            }
            if (valid.isPresent()) {
                PrivateFile.write(usual(), SavedText.bytes(valid.get()));
                report.accept(fault.get() + ": restored the last valid copy");
            } else {
                directory.encryption();
                report.accept(
                        fault.get() + ": made a new key, which doesn't decrypt earlier Secrets");
            }
        } catch (IOException e) {
            throw UserException.because(usual() + " can't be replaced", e);
        }
    }
}
