package io.jarnetes.tests.simulation.crash;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;

/**
 * Starts {@link Writer}s and kills them. Its classes go into one jar with an AOT cache, so that a
 * start takes a fraction of a second and hundreds of kills fit into a minute or two.
 */
final class WriterProcess {
    private static final int KILLED = OS.WINDOWS.isCurrentOs() ? 1 : 128 + 9;
    private static final long TRAINING_BATCHES = 300;
    private static final long LONGEST_TRAINING_SECONDS = 600;
    private static final List<String> FLAGS =
            List.of(
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-Xmx96m",
                    "--enable-native-access=ALL-UNNAMED");

    private final Path aot;
    private final String classPath;

    private WriterProcess(Path aot, String classPath) {
        this.aot = aot;
        this.classPath = classPath;
    }

    /**
     * The last reports of a writer before it was killed.
     *
     * @param logged the last entry that it reported as being in the log; 0 if it reported none
     * @param committed the last entry that it reported as being in the database
     */
    record LastWords(long logged, long committed) {}

    /** Makes the jar and trains the cache with a short life. */
    static WriterProcess prepare(Path folder) throws IOException, InterruptedException {
        List<String> parts = new ArrayList<>();
        Path own = folder.resolve("classes.jar");
        parts.add(own.toString());
        TreeSet<String> seen = new TreeSet<>();
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(own))) {
            for (String part : classPath().split(File.pathSeparator)) {
                // An AOT cache supports only jars in the class path, no directories.
                if (Files.isDirectory(Path.of(part))) {
                    add(jar, Path.of(part), seen);
                } else if (part.endsWith(".jar")) {
                    parts.add(part);
                }
            }
        }
        WriterProcess made =
                new WriterProcess(
                        folder.resolve("writer.aot"), String.join(File.pathSeparator, parts));
        made.train(folder.resolve("training"));
        return made;
    }

    private static String classPath() {
        return System.getProperty(
                "surefire.test.class.path", System.getProperty("java.class.path"));
    }

    private static void add(JarOutputStream jar, Path root, TreeSet<String> seen)
            throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                String name = root.relativize(file).toString().replace(File.separatorChar, '/');
                if (seen.add(name)) {
                    jar.putNextEntry(new JarEntry(name));
                    Files.copy(file, jar);
                    jar.closeEntry();
                }
            }
        }
    }

    private void train(Path data) throws IOException, InterruptedException {
        Path words = data.resolveSibling("training.txt");
        Process process =
                builder(data, TRAINING_BATCHES, "-XX:AOTCacheOutput=" + aot)
                        .redirectErrorStream(true)
                        .redirectOutput(words.toFile())
                        .start();
        if (!process.waitFor(LONGEST_TRAINING_SECONDS, TimeUnit.SECONDS)
                || process.exitValue() != 0) {
            process.destroyForcibly();
            throw new AssertionError(
                    "a writer that nobody killed did not end well: " + Files.readString(words));
        }
    }

    private ProcessBuilder builder(Path data, long batches, String cacheFlag) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(FLAGS);
        command.add(cacheFlag);
        command.add("-Xlog:disable");
        command.addAll(List.of("-cp", classPath, Writer.class.getName()));
        command.addAll(List.of(data.toString(), Long.toString(batches)));
        return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    }

    /**
     * Lets a writer live for a while, then kills it as {@code kill -9} does.
     *
     * @param lifeNanos how long the writer lives
     * @param fromBirth whether that time is measured from its start, so that it may be killed
     *     during its recovery from the last kill; otherwise from its first report
     */
    LastWords liveAndDie(Path data, long lifeNanos, boolean fromBirth)
            throws IOException, InterruptedException {
        Process process = builder(data, Long.MAX_VALUE, "-XX:AOTCache=" + aot).start();
        try (BufferedReader lines = process.inputReader()) {
            Killer killer = new Killer(process, lifeNanos);
            if (fromBirth) {
                killer.start();
            }
            long logged = 0;
            long committed = 0;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                long index = Long.parseLong(line.substring(2));
                if (line.startsWith("w")) {
                    logged = Math.max(logged, index);
                } else {
                    committed = Math.max(committed, index);
                }
                killer.start();
            }
            process.waitFor();
            // On Windows, an exception gives the same status as a kill.
            if (process.exitValue() != KILLED || !killer.fired) {
                throw new AssertionError(
                        "the writer was not killed but ended with " + process.exitValue());
            }
            return new LastWords(logged, committed);
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    /**
     * Kills a process once. Doesn't use {@link Process}, which would close the stream that is being
     * read.
     */
    private static final class Killer {
        private final Process process;
        private final long afterNanos;
        private boolean started;
        private volatile boolean fired;

        Killer(Process process, long afterNanos) {
            this.process = process;
            this.afterNanos = afterNanos;
        }

        void start() {
            if (!started) {
                started = true;
                Thread.ofVirtual()
                        .start(() -> {
                            LockSupport.parkNanos(afterNanos);
                            fired = true;
                            process.toHandle().destroyForcibly();
                        });
            }
        }
    }
}
