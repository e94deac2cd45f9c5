package io.jarnetes.base.log;

import io.jarnetes.text.GoDuration;
import io.jarnetes.text.JsonQuote;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How values are written in lines. */
final class LogValue {

    private LogValue() {}

    /**
     * {@code ,"key":value} for each pair; a key without a value is written as {@code "!MISSING"}.
     */
    static void jsonPairs(StringBuilder line, @Nullable Object[] pairs) {
        for (int i = 0; i < pairs.length; i += 2) {
            line.append(',');
            json(line, String.valueOf(pairs[i]));
            line.append(':');
            json(line, i + 1 < pairs.length ? pairs[i + 1] : "!MISSING");
        }
    }

    static void json(StringBuilder line, @Nullable Object value) {
        switch (value) {
            case null -> line.append("null");
            case Number number -> line.append(number);
            case Boolean flag -> line.append(flag);
            case Duration duration -> JsonQuote.appendMinimal(line, GoDuration.format(duration));
            case Throwable failure -> JsonQuote.appendMinimal(line, Failures.text(failure));
            case Collection<?> items -> {
                line.append('[');
                String comma = "";
                for (Object item : items) {
                    line.append(comma);
                    json(line, item);
                    comma = ",";
                }
                line.append(']');
            }
            case Map<?, ?> map -> {
                line.append('{');
                String comma = "";
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    line.append(comma);
                    JsonQuote.appendMinimal(line, String.valueOf(entry.getKey()));
                    line.append(':');
                    json(line, entry.getValue());
                    comma = ",";
                }
                line.append('}');
            }
            default -> JsonQuote.appendMinimal(line, value.toString());
        }
    }
}
