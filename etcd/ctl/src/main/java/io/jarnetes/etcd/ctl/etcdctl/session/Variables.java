package io.jarnetes.etcd.ctl.etcdctl.session;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.log.ZapLog;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.text.flags.FlagException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads {@code ETCDCTL_*}, a variable for each global flag. It is an error to give both the flag
 * and its variable, except for {@link UpVariables}; a variable without a flag only causes a
 * warning.
 */
final class Variables {
    private static final String PREFIX = "ETCDCTL_";

    /** Variables that are used but don't belong to a flag. */
    private static final Set<String> OTHERS = Set.of("ETCDCTL_API");

    private static final Set<String> OF_WATCH =
            Set.of("ETCDCTL_WATCH_KEY", "ETCDCTL_WATCH_RANGE_END");

    /** A lambda of our own is in the start-up cache; Comparator.comparing's can't be. */
    private static final Comparator<Flag<?>> BY_NAME = (a, b) -> a.name().compareTo(b.name());

    private Variables() {}

    private static List<Flag<?>> flags(Command command) {
        return command.flags().all().stream().filter(command::isGlobal).sorted(BY_NAME).toList();
    }

    private static String name(Flag<?> flag) {
        return PREFIX + flag.name().toUpperCase(Locale.ROOT).replace('-', '_');
    }

    static void read(Tool tool, Command command) {
        Set<String> used = new HashSet<>(OTHERS);
        if (command.name().equals("watch")) {
            used.addAll(OF_WATCH);
        }
        Set<String> shadowed = new HashSet<>();
        for (Flag<?> flag : flags(command)) {
            String name = name(flag);
            String value = tool.env().getOrDefault(name, "");
            if (flag.changed()) {
                (UpVariables.areSet(tool) ? used : shadowed).add(name);
            } else if (!value.isEmpty()) {
                used.add(name);
                try {
                    command.flags().set(flag.name(), Bytes.of(value));
                } catch (FlagException e) {
                    // Like upstream, ignore invalid values of variables.
                }
            }
        }
        for (var variable : new TreeMap<>(tool.env()).entrySet()) {
            String name = variable.getKey();
            if (!name.startsWith(PREFIX) || used.contains(name)) {
                continue;
            }
            if (shadowed.contains(name)) {
                new ZapLog(tool.err(), Log.Level.WARN, "flags/flag.go:86")
                        .log(
                                Log.Level.FATAL,
                                "conflicting environment variable is shadowed by corresponding"
                                        + " command-line flag (either unset environment variable or"
                                        + " disable flag))",
                                "environment-variable",
                                name);
                throw new ExitException(ExitException.ERROR);
            }
            new ZapLog(tool.err(), Log.Level.WARN, "flags/flag.go:94")
                    .warn(
                            "unrecognized environment variable",
                            "environment-variable",
                            name + "=" + variable.getValue());
        }
    }

    /** Prints the values of all flags as variables, for {@code --debug}. */
    static void print(Tool tool, Command command) {
        for (Flag<?> flag : flags(command)) {
            // Never print passwords, including one after a user's name.
            Object shown =
                    switch (flag.name()) {
                        case "password" -> "";
                        case "user" -> String.valueOf(flag.get()).replaceFirst(":.*", "");
                        default -> flag.get();
                    };
            tool.err().println(name(flag) + "=" + shown);
        }
    }
}
