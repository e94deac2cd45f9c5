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

    private static final int MARK_BYTES = 128;

    /** The beginning of every command line, up to the jar. */
    List<String> command() {
        List<String> words = new ArrayList<>();
        words.add(java.toString());
        words.addAll(FLAGS);
        Path cache = jar.resolveSibling(String.valueOf(jar.getFileName()).replaceFirst("(\\.jar)?$", ".aot"));
        if (belongsToJar(cache)) {
            words.add("-XX:AOTCache=" + cache);
            // Suppresses the warning if another Java refuses the cache.
            words.addAll(List.of("-Xlog:disable", "-Xlog:all=error,aot*=off:stderr"));
        }
        words.addAll(List.of("-jar", jar.toString()));
        return words;
    }

    /**
     * The JVM would run the classes in the cache of any other jar. A jar ends with a digest of its
     * contents, and a cache with the last bytes of its jar; {@code hack/lib/flags} has the same
     * check.
     */
    private boolean belongsToJar(Path cache) {
        try {
            String mark = mark(jar);
            return mark.contains("sha256:") && mark.equals(mark(cache));
        } catch (IOException e) {
            // There is no cache, or none that can be read. The start only takes longer.
            return false;
        }
    }

    private static String mark(Path file) throws IOException {
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            byte[] mark = new byte[MARK_BYTES];
            in.seek(Math.max(0, in.length() - MARK_BYTES));
            in.readFully(mark);
            return new String(mark, StandardCharsets.ISO_8859_1);
        }
    }
}
