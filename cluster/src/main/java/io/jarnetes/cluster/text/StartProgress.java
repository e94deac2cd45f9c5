package io.jarnetes.cluster.text;

/** Receives the progress of a start, in the order of events. */
@FunctionalInterface
public interface StartProgress {

    /**
     * @param what the component that is ready, such as {@code kube-apiserver}
     * @param detail its address, or what was observed
     */
    void up(String what, String detail);

    /**
     * A component isn't ready yet; called again at each check.
     *
     * @param what the component
     */
    default void waiting(String what) {}

    /**
     * Something that the user should know of, such as a component that has ended and when it starts
     * again. Called from any thread, and also after the start. It must not start or stop
     * components, nor wait for that.
     */
    default void notice(String sentence) {}

    /** Ignores everything. */
    static StartProgress silent() {
        return (what, detail) -> {};
    }
}
