package io.jarnetes.base.flags;

import io.jarnetes.text.GoDuration;
import io.jarnetes.text.GoStrconv;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Flags of upstream that only tune, and have no effect here. Each is declared with upstream's
 * default, and any other value gets a warning, unless it describes what Jarnetes does anyway. Flags
 * that ask for other behaviour are {@link MissingFlags}.
 */
public final class IgnoredFlags {

    /** A warning about these would suggest that the opposite holds. */
    private static final Set<String> ALREADY_MET =
            Set.of(
                    "cloud-provider=external",
                    "configure-cloud-routes=false",
                    "contention-profiling=false",
                    "disable-attach-detach-reconcile-sync=true",
                    "disable-force-detach-on-timeout=true",
                    "disable-http2-serving=true",
                    "enable-aggregator-routing=true",
                    "kubelet-read-only-port=0",
                    "permit-address-sharing=true",
                    "profiling=false",
                    "socket-reuse-address=true");

    private IgnoredFlags() {}

    /**
     * Declares a flag whose values must have the type of its default: a boolean, an integer, a
     * number with a point, a duration, or else any word.
     *
     * @param setting {@code NAME=DEFAULT}, or only the name if the default is empty; {@code NAME[]}
     *     is a list, to which each use of the flag adds
     */
    public static Flag<?> declare(Flags flags, String setting) {
        return declare(flags, setting, "");
    }

    static Flag<?> declare(Flags flags, String setting, String usage) {
        String[] pair = setting.split("=", 2);
        String initial = pair.length == 1 ? "" : pair[1];
        if (pair[0].endsWith("[]")) {
            return flags.stringArray(
                    pair[0].replace("[]", ""),
                    initial.isEmpty() ? List.of() : List.of(initial),
                    usage);
        }
        return initial.equals("true") || initial.equals("false")
                ? flags.bool(pair[0], initial.equals("true"), usage)
                : flags.string(pair[0], initial, usage, word -> checkType(word, initial));
    }

    private static void checkType(String word, String initial) {
        if (initial.matches("[0-9]+")) {
            var _ = GoStrconv.parseIntLiteral(word, 64);
        } else if (initial.matches("[0-9.]+")) {
            var _ = GoStrconv.parseFloat(word);
        } else if (initial.matches("[0-9]+[hms]")) {
            var _ = GoDuration.parse(word);
        }
    }

    /** Whether the flag was given with another value than its default. */
    static boolean differs(Flag<?> flag) {
        return flag.changed() && !same(text(flag.get()), text(flag.defaultValue()));
    }

    /** A warning for each of these flags that differs from its default. */
    public static List<String> warnings(Flags flags, Collection<String> names) {
        List<String> warnings = new ArrayList<>();
        for (String name : names) {
            Flag<?> flag = Objects.requireNonNull(flags.find(name), name);
            if (differs(flag) && !ALREADY_MET.contains(name + "=" + text(flag.get()))) {
                warnings.add(warning(name, text(flag.get())));
            }
        }
        return warnings;
    }

    public static String warning(String name, String value) {
        return "--" + name + "=" + value + " has no effect in Jarnetes";
    }

    static String text(Object value) {
        if (value instanceof List<?> items) {
            return String.join(",", items.stream().map(Object::toString).toList());
        }
        return value instanceof Duration duration ? GoDuration.format(duration) : value.toString();
    }

    /** Durations, numbers and the names of headers each have several spellings. */
    private static boolean same(String given, String initial) {
        try {
            if (initial.matches("[0-9.]+")) {
                return GoStrconv.parseFloat(given) == GoStrconv.parseFloat(initial);
            }
            return given.equalsIgnoreCase(initial)
                    || GoDuration.parse(given).equals(GoDuration.parse(initial));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
