package io.jarnetes.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The control plane from the dependency {@code io.jarnetes:runtime}. It holds the jar, or, with a
 * classifier, a package for one platform, whose jar serves all others too. It is unpacked once into
 * the user's cache folder, where later runs find it.
 *
 * <p>A JVM may refuse a start-up cache if the jar's modification time has changed, so unpacked
 * files get their original times.
 */
final class BundledRuntime {

    static final String JAR = "jarnetes.jar";

    private static final String RESOURCES = "META-INF/jarnetes/";

    private final ClassLoader loader;
    private final String platform;
    private final Path caches;

    /**
     * @param loader the class loader that may have the dependency
     * @param properties the system properties
     * @param env the environment variables
     */
    BundledRuntime(ClassLoader loader, Properties properties, Map<String, String> env) {
        this.loader = loader;
        this.platform = platform(properties);
        String folder = env.getOrDefault("XDG_CACHE_HOME", "");
        this.caches =
                (folder.isEmpty()
                                ? Path.of(properties.getProperty("user.home", ""), ".cache")
                                : Path.of(folder))
                        .resolve("jarnetes");
    }

    /** The platform in the words of {@code uname}: {@code linux-x86_64}, {@code darwin-arm64}. */
    private static String platform(Properties properties) {
        String system = properties.getProperty("os.name", "").toLowerCase(Locale.ROOT);
        return (system + "-" + properties.getProperty("os.arch", ""))
                .replace("amd64", "x86_64")
                .replace("mac os x-aarch64", "darwin-arm64")
                .replace("mac os x", "darwin");
    }

    /**
     * The folder of the unpacked package; empty if no dependency has one for this platform.
     *
     * @throws JarnetesException if it can't be unpacked
     */
    Optional<Path> folder() {
        return about(platform)
                .map(about -> unpacked(about.getProperty("id"), platform, name -> true));
    }

    /**
     * The jar alone, from either kind of artifact; empty if there is no such dependency.
     *
     * @throws JarnetesException if it can't be unpacked
     */
    Optional<Path> jar() {
        return about("any")
                .map(about ->
                        unpacked(
                                        about.getProperty("id") + "-jar",
                                        about.getProperty("platform"),
                                        JAR::equals)
                                .resolve(JAR));
    }

    private Optional<Properties> about(String name) {
        try (InputStream in = loader.getResourceAsStream(RESOURCES + name + ".properties")) {
            if (in == null) {
                return Optional.empty();
            }
            Properties about = new Properties();
            about.load(in);
            return Optional.of(about);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path unpacked(String id, String archive, Predicate<String> wanted) {
        Path folder = caches.resolve(id);
        if (!Files.isDirectory(folder)) {
            try {
                unpack(archive, wanted, folder);
            } catch (IOException e) {
                throw new JarnetesException(
                        "the control plane can't be unpacked to %s: %s".formatted(folder, e), e);
            }
        }
        return folder;
    }

    /**
     * Other processes may be unpacking at the same time, so the folder appears only when it is
     * complete.
     */
    private void unpack(String archive, Predicate<String> wanted, Path folder) throws IOException {
        Files.createDirectories(caches);
        Path fresh = Files.createTempDirectory(caches, "new-");
        try {
            try (InputStream in = loader.getResourceAsStream(RESOURCES + archive + ".zip");
                    ZipInputStream zip = new ZipInputStream(in)) {
                for (ZipEntry entry = zip.getNextEntry();
                        entry != null;
                        entry = zip.getNextEntry()) {
                    if (wanted.test(entry.getName())) {
                        write(zip, entry, fresh);
                    }
                }
            }
            Files.move(fresh, folder);
        } catch (IOException e) {
            if (!Files.isDirectory(folder)) {
                throw e;
            }
        } finally {
            Folders.delete(fresh);
        }
    }

    private static void write(ZipInputStream zip, ZipEntry entry, Path folder) throws IOException {
        Path file = folder.resolve(entry.getName()).normalize();
        if (!file.startsWith(folder)) {
            throw new IOException(
                    "the entry " + entry.getName() + " is outside of the target directory");
        }
        Files.createDirectories(file.getParent());
        Files.copy(zip, file);
        Files.setLastModifiedTime(file, entry.getLastModifiedTime());
        // In a Java runtime, all files other than data are programs or libraries.
        if (!file.toFile().setExecutable(true)) {
            throw new IOException(file + " can't be made executable");
        }
    }
}
