package io.jarnetes.base.flags;

import io.jarnetes.text.GoDuration;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The flags in a help text: one on each line, sorted by name. */
public final class FlagUsage {
    private static final int DESCRIPTION_COLUMN = 45;
    private static final int LEAST_GAP = 3;
    private static final List<Object> HIDDEN_DEFAULTS = List.of("", false, List.of(), Map.of());

    private FlagUsage() {}

    public static String of(Flags flags) {
        return of(flags, flag -> true);
    }

    public static String of(Flags flags, Predicate<Flag<?>> shown) {
        return of(flags, shown, Flag::usage);
    }

    /** The text with other descriptions than those that the flags were declared with. */
    public static String of(
            Flags flags, Predicate<Flag<?>> shown, Function<Flag<?>, String> descriptions) {
        return flags.all().stream()
                .filter(shown)
                .sorted(Comparator.comparing(Flag::name))
                .map(flag -> line(flags, flag, descriptions.apply(flag)))
                .collect(Collectors.joining());
    }

    /** The indented beginning of a flag's line, such as {@code -w, --write-out string}. */
    public static String synopsis(Flags flags, Flag<?> flag) {
        Character letter = flags.shorthandOf(flag);
        String names = (letter == null ? "      --" : "  -" + letter + ", --") + flag.name();
        return flag.isBoolean() ? names : names + " " + flag.type();
    }

    private static String line(Flags flags, Flag<?> flag, String description) {
        String synopsis = synopsis(flags, flag);
        String gap = " ".repeat(Math.max(LEAST_GAP, DESCRIPTION_COLUMN - synopsis.length()));
        return synopsis + gap + description + defaultText(flag.defaultValue()) + "\n";
    }

    private static String defaultText(Object value) {
        if (HIDDEN_DEFAULTS.contains(value)) {
            return "";
        }
        String text =
                value instanceof Duration duration
                        ? GoDuration.format(duration)
                        : value.toString().replace(", ", ",");
        return " (default " + (value instanceof String ? '"' + text + '"' : text) + ")";
    }
}
