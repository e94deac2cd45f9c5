package io.jarnetes.base.log;

import io.jarnetes.text.GoQuote;
import java.io.OutputStream;
import java.time.Clock;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The kube programs' log: klog's text lines, {@code I0102 15:04:05.000000 1 file.go:1] "message"
 * key="value"}, or one JSON object on each line ({@code --logging-format=json}).
 *
 * <p>{@link Level#DEBUG} is klog's verbosity 2: it is written if {@code -v} is 2 or more.
 */
public final class KlogLog extends LineLog {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("MMdd HH:mm:ss.SSSSSS", Locale.ROOT);

    private final boolean json;
    private final Clock clock;
    private final String caller;

    /**
     * @param out where lines go; every line is one write
     * @param json JSON instead of text
     * @param verbosity the value of {@code -v}
     * @param caller the text before the {@code ]}, such as {@code controller.go:1}
     */
    public KlogLog(OutputStream out, boolean json, int verbosity, String caller) {
        this(out, json, verbosity, Clock.systemDefaultZone(), caller);
    }

    KlogLog(OutputStream out, boolean json, int verbosity, Clock clock, String caller) {
        super(out, verbosity >= 2 ? Level.DEBUG : Level.INFO);
        this.json = json;
        this.clock = clock;
        this.caller = caller;
    }

    @Override
    void format(StringBuilder line, Level level, String message, @Nullable Object[] pairs) {
        if (json) {
            json(line, level, message, pairs);
        } else {
            text(line, level, message, pairs);
        }
    }

    private void text(StringBuilder line, Level level, String message, @Nullable Object[] pairs) {
        line.append(level == Level.DEBUG ? 'I' : level.name().charAt(0));
        line.append(TIME.format(clock.instant().atZone(clock.getZone())));
        line.append(String.format(" %7d ", ProcessHandle.current().pid()));
        line.append(caller).append("] ");
        line.append(entry(message, pairs));
    }

    /** A text line without its header. */
    public static String entry(String message, @Nullable Object... pairs) {
        StringBuilder line = new StringBuilder(GoQuote.of(message));
        for (int i = 0; i < pairs.length; i += 2) {
            Object value = i + 1 < pairs.length ? pairs[i + 1] : "(MISSING)";
            line.append(' ').append(pairs[i]).append('=');
            LogValue.json(line, value);
        }
        return line.toString();
    }

    private void json(StringBuilder line, Level level, String message, @Nullable Object[] pairs) {
        boolean problem = level.compareTo(Level.ERROR) >= 0;
        line.append("{\"ts\":").append(clock.instant().toEpochMilli()).append(".0");
        line.append(",\"caller\":");
        LogValue.json(line, caller);
        line.append(",\"msg\":");
        LogValue.json(line, message);
        if (!problem) {
            line.append(",\"v\":").append(level == Level.DEBUG ? 2 : 0);
        }
        LogValue.jsonPairs(line, pairs);
        line.append('}');
    }
}
