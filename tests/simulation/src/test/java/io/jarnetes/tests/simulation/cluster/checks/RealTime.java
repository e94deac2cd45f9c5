package io.jarnetes.tests.simulation.cluster.checks;

/**
 * Checks linearizability immediately, with the help of the log: the position of a write is the
 * index of its entry, that of a read the index of the state that it saw. An operation that begins
 * after another has ended must not have an earlier position. The search over the whole history,
 * which doesn't use the log, follows at the end of a run.
 */
public final class RealTime {
    private long completed;
    private int writes;
    private int reads;

    /** Begins an operation. The returned index must be passed back at its end. */
    public long begin() {
        return completed;
    }

    public void writeEnded(long floor, long index) {
        if (index <= floor) {
            throw new AssertionError(
                    "a write has index "
                            + index
                            + ", but began after a write with index "
                            + floor
                            + " had ended");
        }
        completed = Math.max(completed, index);
        writes++;
    }

    public void readEnded(long floor, long index) {
        if (index < floor) {
            throw new AssertionError(
                    "a read saw the state at index "
                            + index
                            + ", but began after an operation at index "
                            + floor
                            + " had ended");
        }
        completed = Math.max(completed, index);
        reads++;
    }

    /** The highest index that was confirmed to a client. */
    public long promised() {
        return completed;
    }

    public int writes() {
        return writes;
    }

    public int reads() {
        return reads;
    }
}
