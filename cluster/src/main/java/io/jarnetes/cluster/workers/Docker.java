package io.jarnetes.cluster.workers;

import io.jarnetes.base.Failure;
import io.jarnetes.cluster.directory.TemporaryFolder;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import io.jarnetes.os.Platform;
import io.jarnetes.os.SystemError;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Runs Docker's command.
 *
 * @param program its name or path
 */
public record Docker(String program) {

    public static final Docker USUAL = new Docker("docker");

    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(2);
    private static final int MOST_OUTPUT_BYTES = 64 * 1024;
    private static final long LOOK_MILLIS = 50;

    /** How a command has ended; of long output, only the end is kept. */
    record Result(boolean ok, String out, String err) {}

    ProcessBuilder command(List<String> args) {
        return Platform.current()
                .process(Stream.concat(Stream.of(program), args.stream()).toList());
    }

    /** The output of a command that must succeed. */
    String run(String... args) {
        return run(List.of(args));
    }

    String run(List<String> args) {
        Result result = attempt(args);
        if (!result.ok()) {
            throw failed("`docker " + args.getFirst() + "` has failed", result.err());
        }
        return result.out();
    }

    /** An error that quotes the output of Docker, or of a container. */
    static UserException failed(String what, String output) {
        Failure.Kind kind = Failure.Kind.of(SystemError.printedIn(output));
        return new UserException(new Failure(kind, what + ": " + oneLine(output)));
    }

    /** Fields of a container, an image or a network; empty if there is none of this name. */
    public Optional<String> inspect(String kind, String name, String format) {
        Result result = attempt(List.of(kind, "inspect", "--format", format, "--", name));
        return result.ok() ? Optional.of(result.out()) : Optional.empty();
    }

    Result attempt(List<String> args) {
        try (TemporaryFolder scratch = new TemporaryFolder(System.getenv())) {
            File out = scratch.path().resolve("out").toFile();
            File err = scratch.path().resolve("err").toFile();
            Process process = start(command(args).redirectOutput(out).redirectError(err));
            ProgressTimeout timeout = new ProgressTimeout(ANSWER_LIMIT);
            if (!await(process, timeout::exhausted)) {
                throw new UserException(
                        "`docker %s` gave no answer in %d s"
                                .formatted(args.getFirst(), timeout.waited().toSeconds()));
            }
            return new Result(process.exitValue() == 0, end(out), end(err));
        } catch (IOException e) {
            throw UserException.because("Docker's output can't be kept", e);
        }
    }

    static Process start(ProcessBuilder command) {
        try {
            return command.start();
        } catch (IOException e) {
            throw new UserException(
                    "real workers need Docker, and there is no command `docker`: install Docker Engine",
                    e);
        }
    }

    /** Waits until a process has ended by itself; or ends it, and returns false. */
    static boolean await(Process process, BooleanSupplier giveUp) {
        try {
            while (!giveUp.getAsBoolean()) {
                if (process.waitFor(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
                    return true;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.destroy();
        return false;
    }

    /**
     * @throws UserException saying what is missing, if this user can't use an engine
     */
    public void requireEngine() {
        Result result = attempt(List.of("version", "--format", "{{.Server.Version}}"));
        if (result.ok()) {
            return;
        }
        throw new UserException(
                result.err().contains("permission denied")
                        ? "real workers need Docker, and you may not use it: join its group with `sudo usermod -aG docker $USER`, and log in again"
                        : "real workers need Docker, and its engine doesn't answer: "
                                + oneLine(result.err()));
    }

    /** The end of a file, which may be large. */
    static String end(File file) throws IOException {
        try (RandomAccessFile in = new RandomAccessFile(file, "r")) {
            byte[] bytes = new byte[(int) Math.min(in.length(), MOST_OUTPUT_BYTES)];
            in.seek(in.length() - bytes.length);
            in.readFully(bytes);
            return new String(bytes, StandardCharsets.UTF_8).strip();
        }
    }

    static String oneLine(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }

    /** Copies images into a worker. */
    public void load(List<String> images, String container, CompletableFuture<Void> stop)
            throws IOException {
        try (TemporaryFolder scratch = new TemporaryFolder(System.getenv())) {
            File errors = scratch.path().resolve("errors").toFile();
            ProcessBuilder save =
                    command(Stream.concat(Stream.of("save", "--"), images.stream()).toList());
            ProcessBuilder load =
                    command(List.of("exec", "--interactive", container, "worker", "load"));
            save.redirectError(Redirect.appendTo(errors));
            load.redirectError(Redirect.appendTo(errors)).redirectOutput(Redirect.DISCARD);
            boolean ok = true;
            for (Process process : ProcessBuilder.startPipeline(List.of(save, load))) {
                ok &= await(process, stop::isDone) && process.exitValue() == 0;
            }
            if (!ok) {
                throw new UserException(
                        "not loaded into %s: %s"
                                .formatted(
                                        container,
                                        stop.isDone() ? "stopped" : oneLine(end(errors))));
            }
        }
    }
}
