package io.jarnetes.inspect.salvage;

/** Follows long work. Either method may throw to end the work. */
public interface Progress {
    void begin(String what);

    void reached(long done, long total);
}
