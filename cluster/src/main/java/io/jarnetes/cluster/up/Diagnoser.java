package io.jarnetes.cluster.up;

import io.jarnetes.cluster.advice.Finding;
import java.util.List;

/** Explains why a start stalls. Without one, the user gets a component's last error. */
public interface Diagnoser {

    Diagnoser NONE = new Diagnoser() {};

    /** What keeps the cluster from becoming ready until somebody repairs it. */
    default List<Finding> causes() {
        return List.of();
    }

    /** Damaged keys and unreadable Secrets, with which a cluster can still become ready. */
    default List<Finding> faultyKeys() {
        return List.of();
    }
}
