package io.jarnetes.base.flags;

import io.jarnetes.text.GoDuration;
import io.jarnetes.text.GoStrconv;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/**
 * Flags of upstream that are accepted and have no effect. Each is declared with upstream's default,
 * and any other value gets a warning.
 */
public final class IgnoredFlags {

    private IgnoredFlags() {}

    /**
     * Declares a flag that takes any word, or a boolean flag if its default is true or false.
     *
     * @param setting {@code NAME=DEFAULT}, or only the name if the default is empty
     */
    public static Flag<?> declare(Flags flags, String setting) {
        String[] pair = setting.split("=", 2);
        String initial = pair.length == 1 ? "" : pair[1];
        return initial.equals("true") || initial.equals("false")
                ? flags.bool(pair[0], initial.equals("true"), "")
                : flags.string(pair[0], initial, "");
    }

    /** A warning for each of these flags that differs from its default. */
    public static List<String> warnings(Flags flags, Collection<String> names) {
        List<String> warnings = new ArrayList<>();
        for (String name : names) {
            Flag<?> flag = Objects.requireNonNull(flags.find(name), name);
            if (flag.changed() && !same(text(flag.get()), text(flag.defaultValue()))) {
                warnings.add(warning(name, text(flag.get())));
            }
        }
        return warnings;
    }

    public static String warning(String name, String value) {
        return "--" + name + "=" + value + " has no effect in Jarnetes";
    }

    private static String text(Object value) {
        return value instanceof Duration duration ? GoDuration.format(duration) : value.toString();
    }

    /** Durations, numbers and the names of headers each have several spellings. */
    private static boolean same(String given, String initial) {
        try {
            if (initial.matches("[0-9]+")) {
                return GoStrconv.parseFloat(given) == GoStrconv.parseFloat(initial);
            }
            return given.equalsIgnoreCase(initial)
                    || GoDuration.parse(given).equals(GoDuration.parse(initial));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
