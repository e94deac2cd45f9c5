package io.jarnetes.cluster.up;

import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.text.StartProgress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Lets a tool take part in the life of a {@link RunningCluster}. */
public interface Extension {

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

    /** Answers a {@link Request.Ask}; empty if the question is for another tool. */
    default Optional<String> answer(String question) {
        return Optional.empty();
    }

    /** Gets the client URLs of etcd when its members have changed. */
    default void useEndpoints(List<String> urls) {}

    /** Is called before the components stop, also after a failed start. */
    default void close(StartProgress progress) {}
}
