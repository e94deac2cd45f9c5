package io.jarnetes.apiserver.server.options;

import io.jarnetes.base.flags.Flag;
import java.util.Set;

/**
 * Flags whose features are missing. Some charts and service units set them to the value that turns
 * the feature off, which is accepted.
 */
final class AbsentFlags {

    private static final Set<String> OFF = Set.of("", "false", "0");

    private AbsentFlags() {}

    /** Whether the flag was given with a value that turns a missing feature on. */
    static boolean isAskedFor(Flag<?> flag) {
        return !OFF.contains(String.valueOf(flag.get()));
    }
}
