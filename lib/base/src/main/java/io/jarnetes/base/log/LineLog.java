package io.jarnetes.base.log;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Drops lines below a level, and writes each of the others with one call. */
abstract class LineLog implements Log {
    private final OutputStream out;
    private final Level least;

    LineLog(OutputStream out, Level least) {
        this.out = out;
        this.least = least;
    }

    /** Appends one line, without its line break. */
    abstract void format(StringBuilder line, Level level, String message, @Nullable Object[] pairs);

    @Override
    public void log(Level level, String message, @Nullable Object... keysAndValues) {
        if (!enabled(level)) {
            return;
        }
        StringBuilder line = new StringBuilder(200);
        format(line, level, message, keysAndValues);
        byte[] bytes = line.append('\n').toString().getBytes(StandardCharsets.UTF_8);
        try {
            synchronized (out) {
                out.write(bytes);
                out.flush();
            }
        } catch (IOException e) {
            // A program doesn't stop because its log can't be written.
        }
    }

    @Override
    public boolean enabled(Level level) {
        return level.compareTo(least) >= 0;
    }
}
