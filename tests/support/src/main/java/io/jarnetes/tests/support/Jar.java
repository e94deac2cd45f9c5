package io.jarnetes.tests.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Runs the jar as a separate process. */
public final class Jar implements AutoCloseable {

    private static final String MAIN = "io.jarnetes.Main";
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final long LOOK_NANOS = 20_000_000;

    private final Process process;
    private final Path output;

    private Jar(Process process, Path output) {
        this.process = process;
        this.output = output;
    }

    /** Starts {@code jarnetes WORDS}. */
    public static Jar start(Path dir, List<String> words) throws IOException {
        return start(dir, List.of(), List.of(), words);
    }

    /**
     * Starts it with a prefix and JVM flags.
     *
     * @param prefix a command that runs another one
     * @param flags of the JVM
     */
    public static Jar start(Path dir, List<String> prefix, List<String> flags, List<String> words)
            throws IOException {
        List<String> command = new ArrayList<>(prefix);
        // Flags may pretend another system, on which the bundle's cache wasn't trained.
        command.addAll(
                flags.isEmpty()
                        ? JavaCommand.of(flags, MAIN)
                        : JavaCommand.fromClassPath(flags, MAIN));
        command.addAll(words);
        return launch(dir, command);
    }

    /** Starts the jar that Maven has built, with {@code java -jar} and no flags. */
    public static Jar startBuilt(Path dir, List<String> words) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-jar", Checkout.path("launcher/target/jarnetes.jar").toString()));
        command.addAll(words);
        return launch(dir, command);
    }

    private static Jar launch(Path dir, List<String> command) throws IOException {
        Path output = Files.createTempFile(dir, "jar", ".out");
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(dir.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        builder.environment().put("JARNETES_COMMAND", "jarnetes");
        return new Jar(builder.start(), output);
    }

    public String output() throws IOException {
        return Files.readString(output);
    }

    /** Waits until the process has printed a text. */
    public void awaitOutput(String text) throws IOException {
        awaitOutput(text, LIMIT);
    }

    public void awaitOutput(String text, Duration limit) throws IOException {
        long end = System.nanoTime() + limit.toNanos();
        while (!output().contains(text)) {
            if (!process.isAlive() || System.nanoTime() > end) {
                throw new AssertionError(
                        "the program never printed \"" + text + "\":\n" + output());
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    public boolean runs() {
        return process.isAlive();
    }

    /** Sends SIGTERM. */
    public void terminate() {
        process.destroy();
    }

    /** Sends another signal, such as HUP. */
    public void signal(String name) throws IOException {
        Process kill =
                new ProcessBuilder("kill", "-" + name, String.valueOf(process.pid())).start();
        try {
            kill.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends SIGKILL. */
    public void kill() {
        process.destroyForcibly();
    }

    /** Waits for the process to end; returns its exit status. */
    public int await(long seconds) throws IOException {
        try {
            if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
                throw new AssertionError(
                        "the program still runs after " + seconds + " s:\n" + output());
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        // A process that still writes would keep its temporary folder from being deleted.
        process.destroyForcibly().onExit().join();
    }
}
