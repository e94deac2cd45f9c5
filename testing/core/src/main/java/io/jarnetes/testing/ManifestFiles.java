package io.jarnetes.testing;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/** Finds and reads the files that a location of {@link JarnetesTest#load} stands for. */
final class ManifestFiles {

    /**
     * @param name for messages
     * @param relative the path below the folder; empty for a file that was named itself
     */
    record Source(String name, String relative, String text) {
        boolean inFolder() {
            return !relative.isEmpty();
        }
    }

    private ManifestFiles() {}

    /** Looks on the class path, and then on disk. A folder's files are ordered by their paths. */
    static List<Source> find(String location, @Nullable ClassLoader loader) {
        if (location.isBlank()) {
            throw new JarnetesException("load has an empty name; it must name a file or folder");
        }
        try {
            List<URL> urls = urls(location, loader);
            Map<String, Source> found = new TreeMap<>();
            for (URL url : urls) {
                resource(url, location).forEach(file -> found.putIfAbsent(file.relative(), file));
                if (found.containsKey("")) {
                    return List.copyOf(found.values());
                }
            }
            Path path = Path.of(location);
            if (found.isEmpty() && Files.exists(path)) {
                onDisk(path, location).forEach(file -> found.put(file.relative(), file));
            } else if (urls.isEmpty()) {
                throw error(
                        location,
                        "there is no such resource on the class path, and no file "
                                + path.toAbsolutePath()
                                + hint(location));
            } else if (Files.isDirectory(path)) {
                Warnings.print(
                        "%1$s is loaded from the class path, %2$s; for the folder in the working directory, write ./%1$s"
                                .formatted(location, urls));
            }
            return List.copyOf(found.values());
        } catch (IOException | UncheckedIOException | InvalidPathException e) {
            throw error(location, e + hint(location));
        }
    }

    private static List<URL> urls(String location, @Nullable ClassLoader loader)
            throws IOException {
        String resource = location.replaceFirst("/+$", "");
        // The roots of the class path would bring every library's files.
        boolean onlyOnDisk =
                resource.matches("\\.*")
                        || (resource.startsWith("./") && Files.isDirectory(Path.of(resource)));
        return loader == null || onlyOnDisk
                ? List.of()
                : Collections.list(loader.getResources(resource));
    }

    private static String hint(String location) {
        return location.matches("\\w{2,}:.*|.*[*?].*")
                ? ". Name a file or folder, without a prefix or wildcard"
                : "";
    }

    static JarnetesException error(String file, String why) {
        return new JarnetesException(file + " can't be loaded: " + why);
    }

    private static List<Source> resource(URL url, String location) throws IOException {
        if (url.getProtocol().equals("file")) {
            return onDisk(path(url), location);
        }
        URLConnection connection = url.openConnection();
        // A cached jar is shared, and must not be closed.
        connection.setUseCaches(false);
        if (connection instanceof JarURLConnection entry && entry.getJarEntry().isDirectory()) {
            try (JarFile jar = entry.getJarFile()) {
                return inJar(jar, entry.getJarEntry().getName());
            }
        }
        return List.of(read(location, "", connection.getInputStream()));
    }

    private static Path path(URL url) {
        try {
            return Path.of(url.toURI());
        } catch (URISyntaxException e) {
            // Some class loaders don't escape spaces.
            return new File(url.getPath()).toPath();
        }
    }

    private static List<Source> inJar(JarFile jar, String folder) throws IOException {
        List<Source> found = new ArrayList<>();
        for (JarEntry entry : Collections.list(jar.entries())) {
            String name = entry.getName();
            if (name.startsWith(folder) && isWanted(name.substring(folder.length()))) {
                found.add(
                        read(
                                jar.getName() + "!/" + name,
                                name.substring(folder.length()),
                                jar.getInputStream(entry)));
            }
        }
        return found;
    }

    private static List<Source> onDisk(Path path, String location) throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of(read(location, "", Files.newInputStream(path)));
        }
        List<Source> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.toList()) {
                String relative = path.relativize(file).toString().replace(File.separatorChar, '/');
                if (isWanted(relative) && !Files.isDirectory(file)) {
                    found.add(read(file.toString(), relative, Files.newInputStream(file)));
                }
            }
        }
        return found;
    }

    /** Hidden files include the companions that macOS writes, such as {@code ._crd.yaml}. */
    private static boolean isWanted(String relative) {
        return relative.matches("(?i).*\\.(ya?ml|json)") && !("/" + relative).contains("/.");
    }

    /** Reads UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes. */
    private static Source read(String name, String relative, InputStream in) throws IOException {
        try (in) {
            StringWriter decoded = new StringWriter();
            new YamlUnicodeReader(new ByteArrayInputStream(in.readAllBytes())).transferTo(decoded);
            String text = decoded.toString();
            if (text.indexOf(0) >= 0) {
                throw new CharacterCodingException();
            }
            // Files that were joined have a mark at the start of each part.
            return new Source(
                    name, relative, text.replaceAll("(?m)^\uFEFF", "").replaceAll("\r\n?", "\n"));
        } catch (CharacterCodingException e) {
            throw error(name, "unknown encoding: save the file as UTF-8");
        }
    }
}
