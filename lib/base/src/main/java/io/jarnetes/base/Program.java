package io.jarnetes.base;

import java.util.List;

/**
 * One program of the multi-call jar, such as {@code etcd} or {@code kube-apiserver}.
 *
 * <p>A program parses its own flags, runs until it ends or {@link Invocation#stop()} completes, and
 * answers with the exit status that upstream's program of the same name would give.
 */
public interface Program {

    /** The name it is called by, as upstream's binary: {@code kube-scheduler}. */
    String name();

    /**
     * Runs the program on the calling thread until it ends.
     *
     * @return the process exit status
     * @throws Exception a failure that it could not handle; the launcher prints the message in one
     *     sentence and exits 1
     */
    int run(Invocation invocation) throws Exception;

    /** The background work of a running client of the API server; empty for other programs. */
    default List<Activity> activities() {
        return List.of();
    }
}
