package io.jarnetes.testing;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
        words.addAll(tuning());
        words.addAll(List.of("-jar", jar.toString()));
        return words;
    }

    /** The flags and the cache for this JVM, chosen as the launcher's {@code Jvm} describes. */
    private List<String> tuning() {
        Map<String, List<String>> lists = readFlags();
        String release = readIfPossible(java.resolveSibling("../release").normalize());
        if (lists.getOrDefault("foreign", List.of()).stream().anyMatch(release::contains)) {
            return List.of();
        }
        String stem = jar.toString().replaceFirst("\\.jar$", "");
        String feature = value(release, "JAVA_VERSION").replaceFirst("\\D.*", "");
        if (!lists.getOrDefault("version", List.of()).contains(feature)) {
            stem += "-jdk" + feature;
            lists = readTriedFlags(Path.of(stem + ".flags"), release);
        }
        List<String> words = new ArrayList<>(lists.getOrDefault("testing", List.of()));
        Path cache = Path.of(stem + ".aot");
        if (!words.isEmpty() && prepare(cache)) {
            words.add("-XX:AOTCache=" + cache);
            words.addAll(lists.getOrDefault("with_cache", List.of()));
        }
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

    /** The lists of the jar's file of flags, which explains them. */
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

    /** The lists that the launcher's {@code Trial} has recorded, if it has tried this very JVM. */
    private Map<String, List<String>> readTriedFlags(Path file, String release) {
        String identity =
                Stream.of("IMPLEMENTOR", "JAVA_VERSION", "JAVA_RUNTIME_VERSION")
                        .map(key -> value(release, key))
                        .collect(Collectors.joining("/"));
        String text = readIfPossible(file);
        Map<String, List<String>> lists = new HashMap<>();
        if (text.startsWith("jvm=" + identity + "\n") && !namesAnotherHome(text)) {
            text.lines()
                    .map(line -> List.of(line.replaceFirst("=", " ").split(" ", -1)))
                    .forEach(words -> lists.put(words.get(0), words.subList(1, words.size())));
        }
        return lists;
    }

    private boolean namesAnotherHome(String record) {
        Matcher line = Pattern.compile("\nhome=([^\n]*)").matcher(record);
        if (!line.find()) {
            return false;
        }
        byte[] home = line.group(1).getBytes(StandardCharsets.ISO_8859_1);
        try {
            return !Files.isSameFile(
                    Path.of(new String(home, StandardCharsets.UTF_8)),
                    java.resolveSibling("..").normalize());
        } catch (IOException | InvalidPathException e) {
            return true;
        }
    }

    private static String value(String release, String key) {
        Matcher line = Pattern.compile("(?m)^" + key + "=\"(.*)\"").matcher(release);
        return line.find() ? line.group(1) : "";
    }

    private static String readIfPossible(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            // The JVM gets no flags, which only makes the start slower.
            return "";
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
