package io.jarnetes.cluster.up;

import java.nio.file.Path;
import java.util.Optional;

/** The data with which a new cluster begins, such as a snapshot. */
public interface InitialData extends AutoCloseable {

    /** The holder of its leader leases; empty if that isn't known. */
    String identity();

    /** Writes the members' data into a directory that has none, and may return a notice. */
    Optional<String> fill(Path dir);

    @Override
    void close();
}
