package io.jarnetes.cluster.up;

import io.jarnetes.base.Failure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * What the second process of {@link Detached} tells the first. They share a temporary file, which
 * is overwritten in place, so that this also works on a full disk.
 *
 * @param errorsFrom where the log's errors begin; noted before they are printed
 */
public record StartOutcome(State state, Failure.Kind kind, long errorsFrom) {

    /** The last two are reported after their text is printed. */
    public enum State {
        STARTING,
        FAILING,
        NEEDS_REPAIR,
        READY
    }

    static final StartOutcome OPEN =
            new StartOutcome(State.STARTING, Failure.Kind.OTHER, Long.MAX_VALUE);

    public static void report(Path dir, State state) {
        report(dir, state, Failure.Kind.OTHER);
    }

    /** Does nothing unless this is the second process. */
    public static void report(Path dir, State state, Failure.Kind kind) {
        if (!Detached.isThisProcess()) {
            return;
        }
        Path file = file(dir);
        try {
            // A deleted log has the length 0, so all further output counts as errors.
            long from =
                    state == State.FAILING ? Detached.log(dir).toFile().length() : Long.MAX_VALUE;
            new StartOutcome(state, kind, Math.min(from, read(file).errorsFrom)).write(file);
        } catch (IOException e) {
            // The first process has returned, and deleted the file.
        }
    }

    /** Only for the second process, which must not delete this file. */
    public static Path file(Path dir) {
        return dir.resolve(System.getProperty(Detached.PROPERTY));
    }

    void write(Path file) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(2 + Long.BYTES);
        bytes.put((byte) state.ordinal()).put((byte) kind.ordinal()).putLong(errorsFrom);
        Files.write(file, bytes.array(), StandardOpenOption.WRITE);
    }

    static StartOutcome read(Path file) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        return new StartOutcome(
                State.values()[bytes.get()], Failure.Kind.values()[bytes.get()], bytes.getLong());
    }
}
