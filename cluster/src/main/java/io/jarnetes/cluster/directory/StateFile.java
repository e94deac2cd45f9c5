package io.jarnetes.cluster.directory;

import io.jarnetes.cluster.state.ClusterState;
import io.jarnetes.cluster.state.Event;
import io.jarnetes.cluster.state.Lifecycle;
import io.jarnetes.cluster.text.RecordJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/** Reads {@code jarnetes.state}, the {@link ClusterState} that {@link StateWriter} saves. */
public final class StateFile {

    public static final String FILE = "jarnetes.state";

    /** The holder of the directory hasn't saved a state yet, or is only a command. */
    private static final ClusterState UNKNOWN =
            Lifecycle.next(ClusterState.NONE, new Event.Began(ClusterState.NONE.run()));

    private StateFile() {}

    /**
     * The state that was saved last, whose process may have been killed since. A damaged file
     * counts as missing, because the next start works without it.
     */
    public static ClusterState read(Path dir) {
        try {
            return Objects.requireNonNullElse(
                    RecordJson.MAPPER.readValue(
                            Files.readAllBytes(dir.resolve(FILE)), ClusterState.class),
                    ClusterState.NONE);
        } catch (IOException | JacksonException e) {
            return ClusterState.NONE;
        }
    }

    /**
     * The state of the control plane that runs; empty if none does. Its own process must use {@link
     * #read}, because a look at the lock would release it.
     *
     * @throws UserException if an earlier release runs it
     */
    public static Optional<ClusterState> live(Path dir) {
        if (DirectoryLock.ownsState(dir)) {
            return Optional.of(read(dir));
        }
        if (!DirectoryLock.isHeld(dir)) {
            return Optional.empty();
        }
        EarlierRelease.refuseRunning(dir);
        return Optional.of(UNKNOWN);
    }

    public static boolean isReady(Path dir) {
        return live(dir).filter(state -> state.phase().wasReady()).isPresent();
    }
}
