package io.jarnetes.launcher.install;

import io.jarnetes.os.Folders;
import io.jarnetes.os.Platform;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Makes an installation's start-up cache, in a process of its own that outlives the command which
 * has started it. That process holds a lock, which the system releases however it ends.
 */
public final class Training {

    /** Its processes get only idle processors. */
    private static final Duration STEP_LIMIT = Duration.ofMinutes(20);

    /** Without this, every start would repeat a training that can't succeed. */
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofHours(1);

    private static final String REHEARSAL = "io.jarnetes.launcher.install.UpRehearsal";

    private final Installation installation;
    private final String java;
    private final Path stamp;
    private final Path failure;
    private final Path log;

    /**
     * @param java the program that is trained
     */
    Training(Installation installation, String java) {
        this.installation = installation;
        this.java = java;
        stamp = installation.home().resolve("trained-with");
        failure = installation.home().resolve("training.failed");
        log = installation.home().resolve("training.log");
    }

    private static Training withThisJava(Installation installation) {
        return new Training(
                installation, Path.of(System.getProperty("java.home"), "bin", "java").toString());
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        withThisJava(Installation.current()).run();
    }

    /** Returns at once. */
    public static void startIfNeeded(Installation installation) {
        Training training = withThisJava(installation);
        try {
            if (training.isNeeded(Instant.now()) && !training.isRunning()) {
                List<String> command = new ArrayList<>(List.of(training.java));
                command.addAll(new JvmFlags().get("cli_flags"));
                command.add("--enable-native-access=ALL-UNNAMED");
                command.addAll(
                        List.of("-cp", installation.jar().toString(), Training.class.getName()));
                process(command, installation.home(), Redirect.DISCARD).getOutputStream().close();
            }
        } catch (IOException e) {
            // The folder may belong to somebody else. Everything works without a cache.
        }
    }

    boolean isNeeded(Instant now) throws IOException {
        if (Files.exists(installation.cache())
                && Files.exists(stamp)
                && Files.readString(stamp).equals(origin())) {
            return false;
        }
        return !Files.exists(failure)
                || Duration.between(Files.getLastModifiedTime(failure).toInstant(), now)
                                .abs()
                                .compareTo(PAUSE_AFTER_FAILURE)
                        > 0;
    }

    /** What the JVM compares before it accepts a cache. */
    private String origin() throws IOException {
        return String.join(
                "\n",
                System.getProperty("java.vm.vendor"),
                System.getProperty("java.vm.version"),
                String.valueOf(
                        Files.size(Path.of(System.getProperty("java.home"), "lib", "modules"))),
                String.valueOf(Files.size(installation.jar())),
                String.valueOf(Files.getLastModifiedTime(installation.jar()).toMillis()));
    }

    private FileChannel openLock() throws IOException {
        return FileChannel.open(
                installation.home().resolve("training.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
    }

    private boolean isRunning() throws IOException {
        try (FileChannel lock = openLock()) {
            return lock.tryLock() == null;
        }
    }

    void run() throws IOException, InterruptedException {
        try (FileChannel lock = openLock()) {
            if (lock.tryLock() == null || !isNeeded(Instant.now())) {
                return;
            }
            Path all = installation.home().resolve("training");
            clean(all);
            try {
                Files.writeString(log, "");
                // A process of a killed training may still be writing into its own folder.
                train(Files.createTempDirectory(Files.createDirectories(all), ""));
                Files.deleteIfExists(failure);
            } catch (IOException e) {
                Files.writeString(failure, e + "\n");
            } finally {
                clean(all);
            }
        }
    }

    private void train(Path work) throws IOException, InterruptedException {
        String origin = origin();
        Files.deleteIfExists(installation.cache());
        step(work, "-XX:AOTMode=record", REHEARSAL, "data", "end");
        step(work, "-XX:AOTMode=create", "-XX:AOTCache=cache");
        if (origin.equals(origin())) {
            // A laptop that loses power must not be left with half a cache.
            Path cache = work.resolve("cache");
            cache.toFile().setWritable(true);
            try (FileChannel file = FileChannel.open(cache, StandardOpenOption.WRITE)) {
                file.force(true);
            }
            Files.writeString(stamp, origin);
            Platform.current().rename(cache, installation.cache());
        }
    }

    private void step(Path work, String mode, String... last)
            throws IOException, InterruptedException {
        JvmFlags flags = new JvmFlags();
        List<String> command = new ArrayList<>(List.of(java, mode, "-XX:AOTConfiguration=record"));
        command.addAll(flags.get("for_start"));
        command.addAll(flags.get("any_cpu"));
        command.addAll(List.of("-cp", installation.jar().toString()));
        command.addAll(List.of(last));
        Process process =
                process(
                        Platform.current().withLowPriority(command),
                        work,
                        Redirect.appendTo(log.toFile()));
        if (!process.waitFor(STEP_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
        if (process.exitValue() != 0) {
            throw new IOException("the run with " + mode + " has failed; see " + log);
        }
    }

    private static Process process(List<String> command, Path folder, Redirect output)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        // These settings are for the user's own members, clusters and services.
        builder.environment()
                .keySet()
                .removeIf(name -> name.matches("(ETCD|ETCDCTL|JARNETES)_.*|NOTIFY_SOCKET"));
        return builder.redirectErrorStream(true).redirectOutput(output).start();
    }

    private static void clean(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            // The JVM's files are read-only, and Windows doesn't delete those.
            files.forEach(file -> file.toFile().setWritable(true));
            Folders.delete(folder);
        } catch (IOException | UncheckedIOException e) {
            // There is none, or the next training removes what is still in use.
        }
    }
}
