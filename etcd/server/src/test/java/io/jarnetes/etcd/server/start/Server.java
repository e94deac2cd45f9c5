package io.jarnetes.etcd.server.start;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.jarnetes.base.Invocation;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One member that runs at a {@link Place}, and appends its output to that place's log. */
public final class Server implements AutoCloseable {
    private static final int SHOWN_LOG_CHARS = 6000;

    private final ServerProgram program;
    private final Place place;
    private final int logStart;
    private final CompletableFuture<Void> stop = new CompletableFuture<>();
    private final CompletableFuture<Integer> status = new CompletableFuture<>();
    private final @Nullable Process process;

    private Server(ServerProgram program, Place place, List<String> flags) throws IOException {
        this.program = program;
        this.place = place;
        Files.createDirectories(Objects.requireNonNull(place.log().getParent()));
        Files.writeString(place.log(), "-- " + program + "\n", CREATE, APPEND);
        logStart = (int) Files.size(place.log());
        List<String> words = new ArrayList<>(program.command());
        if (program.ours() && !program.version().isEmpty()) {
            words.add("--cluster-compatibility=" + program.version());
        }
        words.addAll(flags);
        if (program.command().isEmpty()) {
            process = null;
            Thread.ofPlatform().name("etcd-" + place.name()).daemon().start(() -> run(words));
        } else {
            ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
            builder.environment().putAll(program.env());
            builder.redirectOutput(ProcessBuilder.Redirect.appendTo(place.log().toFile()));
            process = builder.start();
            var _ = process.onExit().thenAccept(ended -> status.complete(ended.exitValue()));
        }
    }

    private void run(List<String> flags) {
        int exit;
        try (var out = new PrintStream(Files.newOutputStream(place.log(), APPEND), true, UTF_8)) {
            var invocation = new Invocation(flags, program.env(), out, out, stop);
            exit = program.program().get().run(invocation);
        } catch (Exception | Error e) {
            status.completeExceptionally(e);
            return;
        }
        status.complete(exit);
    }

    /** Starts one with {@link Place#flags}, without waiting for it. */
    public static Server launch(ServerProgram program, Place place, String... more) {
        try {
            return new Server(program, place, place.flags(more));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Server start(ServerProgram program, Place place, String... more) {
        return launch(program, place, more).awaitServing();
    }

    /** Both implementations serve only after a quorum has confirmed a write of this member. */
    public Server awaitServing() {
        until("readiness", this::serves);
        return this;
    }

    public boolean serves() {
        return log().contains("serving client traffic");
    }

    /** Waits for a condition while the server runs. */
    public void until(String what, BooleanSupplier condition) {
        try {
            Eventually.until(what, () -> condition.getAsBoolean() || !alive());
            if (!alive() && !condition.getAsBoolean()) {
                throw new AssertionError("it ended with " + awaitEnd() + " before " + what);
            }
        } catch (AssertionError e) {
            close();
            throw withLog(e);
        }
    }

    private AssertionError withLog(AssertionError e) {
        String log = log();
        String end = log.substring(Math.max(0, log.length() - SHOWN_LOG_CHARS));
        return new AssertionError(program + ": " + e.getMessage() + "\n" + end, e);
    }

    public Hand hand() {
        return new Hand(place.clientPort());
    }

    public Place place() {
        return place;
    }

    public boolean alive() {
        return !status.isDone();
    }

    /** The output since this start. */
    public String log() {
        try {
            byte[] all = Files.readAllBytes(place.log());
            return new String(all, logStart, all.length - logStart, UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the exit status, once it has ended by itself. */
    public int awaitEnd() {
        try {
            Eventually.until("its end", status::isDone);
        } catch (AssertionError e) {
            if (process != null) {
                process.destroyForcibly();
            }
            throw withLog(e);
        }
        return status.join();
    }

    /** Stops it in an orderly way, or with kill -9. */
    public void end(boolean kill) {
        if (kill) {
            process().destroyForcibly();
        } else if (process != null) {
            process.destroy();
        } else {
            stop.complete(null);
        }
        awaitEnd();
    }

    /** Sends a signal, such as STOP. */
    public void signal(String name) {
        Tools.of(Map.of()).ok("kill -" + name + " " + process().pid());
    }

    public Process process() {
        return Objects.requireNonNull(process, "the server must be killable");
    }

    @Override
    public void close() {
        end(process != null);
    }
}
