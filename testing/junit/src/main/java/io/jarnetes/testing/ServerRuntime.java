package io.jarnetes.testing;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The programs that run a control plane.
 *
 * @param java the program {@code java}, of version 25 or newer
 * @param jar {@code jarnetes.jar}
 */
record ServerRuntime(Path java, Path jar) {

    /**
     * The collector must be the one with which the start-up cache was created, or the cache is
     * refused. Most tests end before the optimising compiler pays off, and a young generation that
     * holds all objects of the start avoids collections. The tests' JVM starts at the same time and
     * leaves no processor idle, so code is compiled only once it has proved hot, instead of all
     * that the cache's training compiled. That saves a tenth of the start.
     */
    private static final List<String> FLAGS =
            List.of(
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:CompileThresholdScaling=3",
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:-AOTReplayTraining",
                    "-Xms64m",
                    "-XX:NewSize=40m",
                    "-XX:SurvivorRatio=4");

    /** A cache ends with the date of its jar, and with this many of the jar's last bytes. */
    private static final int END_BYTES = 128;

    private static final String DATE_LABEL = "date=";
    private static final int DATE_DIGITS = 12;

    /** The beginning of every command line, up to the jar. */
    List<String> command() {
        List<String> words = new ArrayList<>();
        words.add(java.toString());
        words.addAll(FLAGS);
        Path cache =
                jar.resolveSibling(
                        String.valueOf(jar.getFileName()).replaceFirst("(\\.jar)?$", ".aot"));
        if (prepare(cache)) {
            words.add("-XX:AOTCache=" + cache);
            // The cache has machine code for the processor that made it, and the JVM checks
            // nothing.
            words.addAll(List.of("-XX:-AOTAdapterCaching", "-XX:-AOTStubCaching"));
            // Suppresses the warning if another Java refuses the cache.
            words.addAll(List.of("-Xlog:disable", "-Xlog:all=error,aot*=off:stderr"));
        }
        words.addAll(List.of("-jar", jar.toString()));
        return words;
    }

    /**
     * Returns whether the cache belongs to the jar, by the mark that {@code hack/lib/flags}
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
