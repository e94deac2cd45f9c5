package io.jarnetes.etcd.server.program;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.text.flags.FlagException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The {@code ETCD_*} variables: one for each flag, for flags that aren't given. */
final class EtcdVariables {
    private static final String PREFIX = "ETCD_";

    /**
     * Names of variables whose values must not be logged: some container images keep passwords in
     * variables that etcd itself doesn't use, such as ETCD_ROOT_PASSWORD.
     */
    private static final Pattern SECRET = Pattern.compile("PASSWORD|SECRET|PRIVATE|DISCOVERY_USER");

    private EtcdVariables() {}

    /**
     * Sets flags, and logs which variables were used and which are unknown.
     *
     * @throws BootException for an invalid value, or if the variable's flag is also given
     */
    static void apply(Map<String, String> env, EtcdFlags given, Log log) {
        Flags flags = given.flags;
        Set<String> known = new HashSet<>();
        List<Flag<?>> sorted =
                flags.all().stream()
                        .sorted(Comparator.<Flag<?>, String>comparing(flag -> flag.name()))
                        .toList();
        for (Flag<?> flag : sorted) {
            String name = PREFIX + flag.name().toUpperCase(Locale.ROOT).replace('-', '_');
            String value = env.get(name);
            // The variable for the emulated version comes first, because the set of known flags
            // depends on it.
            if (value != null && !value.isEmpty() && given.isKnown(flag)) {
                known.add(name);
                set(flags, flag, name, value);
                log.info(
                        "recognized and used environment variable",
                        "variable-name",
                        name,
                        "variable-value",
                        shown(name, value));
            }
        }
        new TreeMap<>(env)
                .forEach((name, value) -> {
                    if (name.startsWith(PREFIX) && !known.contains(name)) {
                        log.warn(
                                "unrecognized environment variable",
                                "environment-variable",
                                name + "=" + shown(name, value));
                    }
                });
    }

    private static String shown(String name, String value) {
        return SECRET.matcher(name).find() ? "***" : value;
    }

    private static void set(Flags flags, Flag<?> flag, String name, String value) {
        if (flag.changed()) {
            throw new BootException(
                    "conflicting environment variable \""
                            + name
                            + "\" is shadowed by corresponding command-line flag (either unset"
                            + " environment variable or disable flag)");
        }
        try {
            flags.set(flag.name(), value);
        } catch (FlagException e) {
            String text = String.valueOf(e.getMessage());
            String why = text.substring(text.indexOf(flag.name() + ": ") + flag.name().length());
            throw new BootException("invalid value \"" + value + "\" for " + name + why, e);
        }
    }
}
