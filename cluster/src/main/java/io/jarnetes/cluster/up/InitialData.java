package io.jarnetes.cluster.up;

import java.nio.file.Path;
import java.util.Optional;

/** The data with which a new cluster begins, such as a snapshot. */
public interface InitialData extends AutoCloseable {

    /** What the user has named, for messages. */
    String source();

    /** Where its objects are, if it has just one cluster. */
    Optional<String> etcdPrefix();

    /** The holder of its leader leases; empty if that isn't known. */
    String identity();

    /** Writes the members' data into a directory that has none, and may return a notice. */
    Optional<String> fill(Path dir);

    @Override
    void close();
}
