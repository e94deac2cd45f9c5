package io.jarnetes.tests.etcd.mixed.cluster;

/** A member that was started. */
public interface Running {
    /** Stops it in an orderly way, and waits until it has ended. */
    void stop();

    /** Kills it without warning. */
    void kill();

    /** Sends it a signal, such as STOP or CONT. */
    default void signal(String name) {
        throw new UnsupportedOperationException("only a process takes signals");
    }

    boolean isAlive();

    /** Waits until it has ended by itself, and returns its exit status. */
    int awaitEnd();
}
