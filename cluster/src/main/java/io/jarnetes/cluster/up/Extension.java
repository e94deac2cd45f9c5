package io.jarnetes.cluster.up;

import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.launcher.Progress;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Lets a tool take part in the life of a {@link RunningCluster}. */
public interface Extension {

    /** The flags that belong to this extension, so that the next start can report a change. */
    default List<String> flags() {
        return List.of();
    }

    default boolean needsStaticPods() {
        return false;
    }

    /** Is called before each run of a component. */
    default void launching(CommandLines.Line line) {}

    /** Is called when all components have been started. They may never become ready. */
    default void started(RunningCluster cluster) {}

    /** Returns true if this extension has done the wait for readiness in its own way. */
    default boolean finishStart(RunningCluster cluster, CompletableFuture<Void> stop) {
        return false;
    }

    /** Gets the client URLs of etcd when its members have changed. */
    default void useEndpoints(List<String> urls) {}

    /** Is called before the components stop, also after a failed start. */
    default void close(Progress progress) {}
}
