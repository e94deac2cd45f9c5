package io.jarnetes.backup.salvage;

/** Follows long work. Either method may throw to end the work. */
public interface Progress {
    /** Announces that the work covers at least this many bytes. */
    default void expect(long bytes) {}

    void begin(String what);

    void reached(long done, long total);
}
