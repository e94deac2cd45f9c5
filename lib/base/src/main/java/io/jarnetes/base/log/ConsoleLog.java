package io.jarnetes.base.log;

import java.io.OutputStream;
import java.time.Clock;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The log of etcd's tools, and of its server with {@code --log-format=console}: time, level, caller
 * and message between tabs, then the pairs as one JSON object, as go.uber.org/zap's console encoder
 * writes them.
 */
public final class ConsoleLog extends LineLog {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssXXX", Locale.ROOT);

    private final Clock clock;
    private final String caller;

    /**
     * @param out where lines go; every line is one write
     * @param caller the text after the level, such as {@code backend/backend.go:1}
     */
    public ConsoleLog(OutputStream out, String caller) {
        this(out, Level.INFO, caller);
    }

    /**
     * @param least lines below it are dropped
     */
    public ConsoleLog(OutputStream out, Level least, String caller) {
        this(out, least, Clock.systemDefaultZone(), caller);
    }

    ConsoleLog(OutputStream out, Level least, Clock clock, String caller) {
        super(out, least);
        this.clock = clock;
        this.caller = caller;
    }

    @Override
    void format(StringBuilder line, Level level, String message, @Nullable Object[] pairs) {
        line.append(
                TIME.format(
                        clock.instant().truncatedTo(ChronoUnit.SECONDS).atZone(clock.getZone())));
        line.append('\t').append(level.name().toLowerCase(Locale.ROOT));
        line.append('\t').append(caller).append('\t').append(message);
        pairs(line, pairs);
    }

    private static void pairs(StringBuilder line, @Nullable Object[] pairs) {
        String before = "\t{";
        for (int i = 0; i + 1 < pairs.length; i += 2) {
            line.append(before);
            LogValue.json(line, String.valueOf(pairs[i]));
            line.append(": ");
            LogValue.json(line, pairs[i + 1]);
            before = ", ";
        }
        if (pairs.length > 1) {
            line.append('}');
        }
    }
}
