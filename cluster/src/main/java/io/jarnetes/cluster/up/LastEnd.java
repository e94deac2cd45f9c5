package io.jarnetes.cluster.up;

import io.jarnetes.base.Heap;
import io.jarnetes.cluster.directory.HeapFile;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.cluster.spec.Host;
import io.jarnetes.cluster.state.ClusterState;
import io.jarnetes.cluster.state.Phase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Tells {@code status} why the last {@code up} has ended. */
public final class LastEnd {

    private static final String OUT_OF_MEMORY = "Terminating due to java.lang.OutOfMemoryError";
    private static final int TAIL_BYTES = 8192;

    private LastEnd() {}

    /** Empty after an orderly stop or a kill. Only meaningful while nothing runs. */
    public static Optional<String> reason(Path dir) {
        ClusterState state = StateFile.read(dir);
        if (state.phase() == Phase.STOPPED) {
            // The other lines advise commands for a running cluster.
            return state.outcome().errorText().lines().findFirst();
        }
        return ranOutOfMemory(dir)
                ? Optional.of(lackOfMemory(dir, state.run().heapBytes()))
                : Optional.empty();
    }

    /** The JVM ends then without running our code, so its last line is the only trace. */
    private static boolean ranOutOfMemory(Path dir) {
        try (InputStream in = Files.newInputStream(Detached.log(dir))) {
            in.skipNBytes(Math.max(0, Detached.logBytes(dir) - TAIL_BYTES));
            return Remembered.read(dir).asked().host() == Host.DETACHED
                    && new String(in.readNBytes(TAIL_BYTES), StandardCharsets.UTF_8)
                            .lines()
                            .anyMatch(line -> line.startsWith(OUT_OF_MEMORY));
        } catch (IOException e) {
            return false;
        }
    }

    /** Advises the heap that has held this cluster before, or else twice as much. */
    static String lackOfMemory(Path dir, long heapBytes) {
        long before = HeapFile.read(dir).map(HeapFile::heapBytes).orElse(0L);
        return "not enough memory; set %s or more, and start again"
                .formatted(Heap.setting(before > heapBytes ? before : 2 * heapBytes));
    }
}
