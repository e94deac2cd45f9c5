package io.jarnetes.launcher;

import io.jarnetes.cluster.text.StartProgress;

/** Receives the progress of a {@link ControlPlane}'s start, in the order of events. */
@FunctionalInterface
public interface Progress extends StartProgress {

    /** Ignores everything. */
    static Progress silent() {
        return (_, _) -> {};
    }
}
