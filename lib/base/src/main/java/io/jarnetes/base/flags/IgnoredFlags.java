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
 * Flags of upstream that are accepted and have no effect. Each is declared with upstream's default,
 * and any other value gets a warning, unless it describes what Jarnetes does anyway.
 */
public final class IgnoredFlags {

    /** A warning about these would suggest that the opposite holds. */
    private static final Set<String> ALREADY_MET =
            Set.of(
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
     * Declares a flag that takes any word, or a boolean flag if its default is true or false.
     *
     * @param setting {@code NAME=DEFAULT}, or only the name if the default is empty; {@code NAME[]}
     *     is a list, to which each use of the flag adds
     */
    public static Flag<?> declare(Flags flags, String setting) {
        String[] pair = setting.split("=", 2);
        String initial = pair.length == 1 ? "" : pair[1];
        if (pair[0].endsWith("[]")) {
            return flags.stringArray(
                    pair[0].replace("[]", ""),
                    initial.isEmpty() ? List.of() : List.of(initial),
                    "");
        }
        return initial.equals("true") || initial.equals("false")
                ? flags.bool(pair[0], initial.equals("true"), "")
                : flags.string(pair[0], initial, "");
    }

    /** A warning for each of these flags that differs from its default. */
    public static List<String> warnings(Flags flags, Collection<String> names) {
        List<String> warnings = new ArrayList<>();
        for (String name : names) {
            Flag<?> flag = Objects.requireNonNull(flags.find(name), name);
            if (flag.changed()
                    && !same(text(flag.get()), text(flag.defaultValue()))
                    && !ALREADY_MET.contains(name + "=" + text(flag.get()))) {
                warnings.add(warning(name, text(flag.get())));
            }
        }
        return warnings;
    }

    public static String warning(String name, String value) {
        return "--" + name + "=" + value + " has no effect in Jarnetes";
    }

    private static String text(Object value) {
        if (value instanceof List<?> items) {
            return String.join(",", items.stream().map(Object::toString).toList());
        }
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
