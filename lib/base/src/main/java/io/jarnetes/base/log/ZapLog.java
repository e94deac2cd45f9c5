package io.jarnetes.base.log;

import java.io.OutputStream;
import java.time.Clock;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * etcd's log: one JSON object on each line with {@code level}, {@code ts}, {@code caller}, {@code
 * msg} and then the pairs, as go.uber.org/zap's production encoder writes them.
 */
public final class ZapLog extends LineLog {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSXX", Locale.ROOT);

    private final Clock clock;
    private final String caller;
    private final @Nullable String logger;

    /**
     * @param out where lines go; every line is one write
     * @param least lines below it are dropped
     * @param caller the value of {@code caller}, such as {@code etcdserver}
     */
    public ZapLog(OutputStream out, Level least, String caller) {
        this(out, least, Clock.systemDefaultZone(), caller, null);
    }

    /**
     * @param logger the name of this logger, written before {@code caller}
     */
    public ZapLog(OutputStream out, Level least, String caller, String logger) {
        this(out, least, Clock.systemDefaultZone(), caller, logger);
    }

    ZapLog(OutputStream out, Level least, Clock clock, String caller, @Nullable String logger) {
        super(out, least);
        this.clock = clock;
        this.caller = caller;
        this.logger = logger;
    }

    @Override
    void format(StringBuilder line, Level level, String message, @Nullable Object[] pairs) {
        line.append("{\"level\":\"").append(level.name().toLowerCase(Locale.ROOT));
        line.append("\",\"ts\":\"").append(TIME.format(clock.instant().atZone(clock.getZone())));
        line.append('"');
        if (logger != null) {
            line.append(",\"logger\":");
            LogValue.json(line, logger);
        }
        line.append(",\"caller\":");
        LogValue.json(line, caller);
        line.append(",\"msg\":");
        LogValue.json(line, message);
        LogValue.jsonPairs(line, pairs);
        line.append('}');
    }
}
