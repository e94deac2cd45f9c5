package io.jarnetes.testing;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The programs that run a control plane.
 *
 * @param java the program {@code java}, of version 25 or newer
 * @param jar {@code jarnetes.jar}
 */
record ServerRuntime(Path java, Path jar) {

    /** The jar brings its own flags, because they must fit its start-up cache. */
    private static final String FLAGS = "io/jarnetes/launcher/install/jvm-flags.txt";

    /** A cache ends with the date of its jar, and with this many of the jar's last bytes. */
    private static final int END_BYTES = 128;

    private static final String DATE_LABEL = "date=";
    private static final int DATE_DIGITS = 12;

    /** The beginning of every command line, up to the jar. */
    List<String> command() {
        List<String> words = new ArrayList<>();
        words.add(java.toString());
        Map<String, List<String>> lists = readFlags();
        if (isTuned(lists)) {
            words.addAll(lists.getOrDefault("testing", List.of()));
            Path cache = Path.of(jar.toString().replaceFirst("(\\.jar)?$", ".aot"));
            if (prepare(cache)) {
                words.add("-XX:AOTCache=" + cache);
                words.addAll(lists.getOrDefault("with_cache", List.of()));
            }
        }
        words.addAll(List.of("-jar", jar.toString()));
        return words;
    }

    /** This takes only milliseconds, because the flag starts no JVM. */
    boolean javaRuns() {
        try {
            return new ProcessBuilder(java.toString(), "-fullversion")
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .onExit()
                            .join()
                            .exitValue()
                    == 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** The lists of the jar's file of flags, which explains them. Older jars have none. */
    private Map<String, List<String>> readFlags() {
        String text;
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            ZipEntry entry = zip.getEntry(FLAGS);
            text =
                    entry == null
                            ? ""
                            : new String(
                                    zip.getInputStream(entry).readAllBytes(),
                                    StandardCharsets.UTF_8);
        } catch (IOException e) {
            // The JVM will say what is wrong with the jar.
            return Map.of();
        }
        // All comments end up in a list named "#".
        Map<String, List<String>> lists = new HashMap<>();
        for (String line : text.split("\n", -1)) {
            List<String> words = List.of(line.strip().split(" ", -1));
            List<String> list = lists.computeIfAbsent(words.get(0), name -> new ArrayList<>());
            for (String word : words.subList(1, words.size())) {
                if (word.startsWith("@")) {
                    list.addAll(lists.getOrDefault(word.substring(1), List.of()));
                } else if (!word.isEmpty()) {
                    list.add(word);
                }
            }
        }
        return lists;
    }

    /** Whether the flags were measured on this kind of JVM. Any other one may refuse them. */
    private boolean isTuned(Map<String, List<String>> lists) {
        try {
            String release = Files.readString(java.resolveSibling("../release").normalize());
            return lists.getOrDefault("version", List.of()).stream()
                            .anyMatch(version -> release.contains("JAVA_VERSION=\"" + version))
                    && lists.getOrDefault("foreign", List.of()).stream()
                            .noneMatch(release::contains);
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Returns whether the cache belongs to the jar, by the mark that the launcher's {@code Caches}
     * describes. Some JVMs would run the classes in the cache of any other jar. Others refuse a
     * cache if the jar's date has changed, so a copied jar gets its date back.
     */
    private boolean prepare(Path cache) {
        try {
            String end = lastBytes(jar, END_BYTES);
            String mark = lastBytes(cache, DATE_LABEL.length() + DATE_DIGITS + END_BYTES);
            if (!end.contains("sha256:") || !mark.startsWith(DATE_LABEL) || !mark.endsWith(end)) {
                return false;
            }
            int digits = DATE_LABEL.length();
            long seconds = Long.parseLong(mark, digits, digits + DATE_DIGITS, 10);
            if (jar.toFile().lastModified() / 1000 != seconds) {
                // If the jar is somebody else's, the JVM decides.
                boolean unused = jar.toFile().setLastModified(seconds * 1000);
            }
            return true;
        } catch (IOException | NumberFormatException e) {
            // There is no cache, or none that can be read. The start only takes longer.
            return false;
        }
    }

    private static String lastBytes(Path file, int count) throws IOException {
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            byte[] bytes = new byte[count];
            in.seek(Math.max(0, in.length() - count));
            in.readFully(bytes);
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }
}
