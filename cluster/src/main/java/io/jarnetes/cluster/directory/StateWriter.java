package io.jarnetes.cluster.directory;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.state.ClusterState;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.state.Event;
import io.jarnetes.cluster.state.Lifecycle;
import io.jarnetes.cluster.text.RecordJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Holds the state of a running control plane, and alone writes it to the {@link StateFile}. It also
 * keeps {@code jarnetes.env}, which exists only while the state is ready. Thread-safe.
 */
public final class StateWriter {

    /** Blanks at the end of the file, which leave room for errors on a full disk. */
    private static final int RESERVE_BYTES = 16 << 10;

    private final Path dir;
    private final BooleanSupplier isGone;
    private final Consumer<String> notices;
    private volatile ClusterState state;
    private ClusterState saved;
    private boolean complained;

    /**
     * @param isGone whether the path may lead to another cluster's directory by now
     */
    StateWriter(Path dir, BooleanSupplier isGone, Consumer<String> notices) {
        this.dir = dir;
        this.isGone = isGone;
        this.notices = notices;
        this.state = StateFile.read(dir);
        this.saved = state;
    }

    public ClusterState current() {
        return state;
    }

    /** If the disk refuses the new state, {@link #retry} saves it later. */
    public synchronized void apply(Event event) {
        state = Lifecycle.next(state, event);
        retry();
    }

    /**
     * @throws UserException if the disk refuses the new state
     */
    public synchronized void require(Event event) {
        state = Lifecycle.next(state, event);
        try {
            save();
        } catch (IOException e) {
            complained = true;
            throw DataDirectory.unwritable(e);
        }
    }

    public synchronized void retry() {
        try {
            save();
        } catch (IOException e) {
            // If a full disk has ended a component, that error says it all.
            if (!complained
                    && state.statuses().stream()
                            .noneMatch(each -> each.state() == ComponentStatus.State.FAILED)) {
                notices.accept("`status` can't show what has changed: " + Sentence.of(e));
            }
            complained = true;
        }
    }

    private void save() throws IOException {
        if (state.equals(saved) || isGone.getAsBoolean()) {
            return;
        }
        // The variables come first, because a reader of the state may open their file at once.
        try {
            if (envText(state).isEmpty()) {
                Files.deleteIfExists(DataDirectory.envFile(dir));
            } else if (!envText(state).equals(envText(saved))) {
                PrivateFile.write(DataDirectory.envFile(dir), envText(state));
            }
        } finally {
            write(RecordJson.MAPPER.writeValueAsBytes(state));
        }
        saved = state;
        complained = false;
    }

    private static String envText(ClusterState state) {
        return state.phase().wasReady() ? state.access().variables() : "";
    }

    private void write(byte[] json) throws IOException {
        Path file = dir.resolve(StateFile.FILE);
        try {
            PrivateFile.write(file, padded(json, json.length + RESERVE_BYTES));
        } catch (IOException e) {
            long size = file.toFile().length();
            if (size < json.length) {
                throw e;
            }
            // A full disk still lets a file be overwritten.
            Files.write(file, padded(json, (int) size), StandardOpenOption.WRITE);
        }
    }

    private static byte[] padded(byte[] json, int size) {
        byte[] all = Arrays.copyOf(json, size);
        Arrays.fill(all, json.length, size, (byte) ' ');
        return all;
    }
}
