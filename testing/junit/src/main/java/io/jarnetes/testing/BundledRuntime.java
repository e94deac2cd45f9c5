package io.jarnetes.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The control plane from the dependency {@code io.jarnetes:runtime}, which exists for each kind of
 * machine. It is unpacked once into the user's cache folder, where later runs find it.
 *
 * <p>A JVM may refuse a start-up cache if the jar's modification time has changed, so unpacked
 * files get their original times.
 */
final class BundledRuntime {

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

    /** The platform in the words of {@code uname}: {@code linux-x86_64}. */
    private static String platform(Properties properties) {
        String system = properties.getProperty("os.name", "").toLowerCase(Locale.ROOT);
        String machine = properties.getProperty("os.arch", "");
        return system + "-" + (machine.equals("amd64") ? "x86_64" : machine);
    }

    /**
     * The folder of the unpacked package; empty if there is no such dependency.
     *
     * @throws JarnetesException if it can't be unpacked
     */
    Optional<Path> folder() {
        String id;
        try (InputStream in = loader.getResourceAsStream(RESOURCES + platform + ".properties")) {
            if (in == null) {
                return Optional.empty();
            }
            Properties about = new Properties();
            about.load(in);
            id = about.getProperty("id");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Path folder = caches.resolve(id);
        if (!Files.isDirectory(folder)) {
            try {
                unpack(folder);
            } catch (IOException e) {
                throw new JarnetesException(
                        "the control plane can't be unpacked to %s: %s".formatted(folder, e), e);
            }
        }
        return Optional.of(folder);
    }

    /**
     * Other processes may be unpacking at the same time, so the folder appears only when it is
     * complete.
     */
    private void unpack(Path folder) throws IOException {
        Files.createDirectories(caches);
        Path fresh = Files.createTempDirectory(caches, "new-");
        try {
            try (InputStream in = loader.getResourceAsStream(RESOURCES + platform + ".zip");
                    ZipInputStream zip = new ZipInputStream(in)) {
                for (ZipEntry entry = zip.getNextEntry();
                        entry != null;
                        entry = zip.getNextEntry()) {
                    write(zip, entry, fresh);
                }
            }
            Files.move(fresh, folder);
        } catch (IOException e) {
            if (!Files.isDirectory(folder)) {
                throw e;
            }
        } finally {
            remove(fresh);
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

    private static void remove(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        Files.walkFileTree(
                folder,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                            throws IOException {
                        Files.delete(file);
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult postVisitDirectory(Path each, IOException failure)
                            throws IOException {
                        Files.delete(each);
                        return FileVisitResult.CONTINUE;
                    }
                });
    }
}
