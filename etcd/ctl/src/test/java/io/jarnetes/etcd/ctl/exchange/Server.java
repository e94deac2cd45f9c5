package io.jarnetes.etcd.ctl.exchange;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A server that runs at a {@link Place}. */
public final class Server implements AutoCloseable {
    private static final long PATIENCE_SECONDS = 120;

    private final ServerProgram serverProgram;
    private final Place place;
    private final Running running;

    private Server(ServerProgram serverProgram, Place place, Running running) {
        this.serverProgram = serverProgram;
        this.place = place;
        this.running = running;
    }

    /** Starts one without waiting for it. */
    public static Server launch(ServerProgram serverProgram, Place place, String... more) {
        List<String> words = new ArrayList<>(serverProgram.command());
        words.addAll(place.flags());
        words.addAll(List.of(more));
        try {
            Files.createDirectories(Objects.requireNonNull(place.data().getParent()));
            Files.writeString(
                    place.log(),
                    "-- " + serverProgram + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Running running =
                serverProgram.here()
                        ? Running.here(serverProgram.extras(), words, place.log())
                        : Running.process(words, place.log());
        return new Server(serverProgram, place, running);
    }

    /** Starts one and waits until it serves reads that a quorum confirmed. */
    public static Server start(ServerProgram serverProgram, Place place, String... more) {
        Server server = launch(serverProgram, place, more);
        server.awaitServing();
        return server;
    }

    public void awaitServing() {
        try (Hand hand = hand()) {
            until("readiness", hand::serves);
        }
    }

    /** Waits for a condition while the server runs. */
    public void until(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (!condition.getAsBoolean()) {
            if (!alive() || System.nanoTime() - end > 0) {
                String state = alive() ? "runs" : "ended with " + exitStatus();
                close();
                throw new AssertionError(
                        serverProgram
                                + " "
                                + state
                                + " while the test waited for "
                                + what
                                + ":\n"
                                + lastLog());
            }
            LockSupport.parkNanos(10_000_000);
        }
    }

    public Hand hand() {
        return new Hand(place.clientPort());
    }

    public boolean alive() {
        return running.exitStatus().isEmpty();
    }

    public int exitStatus() {
        return running.exitStatus().orElseThrow();
    }

    /** Everything that was logged at this place since this server was started. */
    public String log() {
        try {
            String all = new String(Files.readAllBytes(place.log()), UTF_8);
            return all.substring(all.lastIndexOf("-- " + serverProgram));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String lastLog() {
        String log = log();
        return log.substring(Math.max(0, log.length() - 6000));
    }

    /** Waits until it has ended by itself. */
    public void awaitEnd() {
        await("to end");
    }

    /** Stops it in an orderly way, or with kill -9. */
    public void end(boolean kill) {
        if (!kill) {
            running.stop();
        } else if (serverProgram.here()) {
            throw new IllegalArgumentException("only a process can be killed: " + serverProgram);
        } else {
            running.kill();
        }
        await("to stop");
    }

    private void await(String what) {
        try {
            if (!running.await(PATIENCE_SECONDS)) {
                running.kill();
                throw new AssertionError(
                        serverProgram + " took too long " + what + ":\n" + lastLog());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        if (alive()) {
            running.kill();
            await("to be killed");
        }
    }
}
