package io.jarnetes.cluster.spec;

import java.util.ArrayList;
import java.util.List;

/**
 * The web console of a start.
 *
 * @param insists whether the user has chosen the port, so that no other will do
 */
public record ConsoleOptions(Mode mode, int port, boolean insists) {

    public static final ConsoleOptions USUAL = new ConsoleOptions(Mode.ON, 7380, false);

    public enum Mode {
        ON,
        READ_ONLY,
        OFF
    }

    List<String> flags() {
        List<String> flags = new ArrayList<>();
        if (mode != Mode.ON) {
            flags.add(mode == Mode.OFF ? "--console=off" : "--console=read-only");
        }
        if (insists) {
            flags.add("--console-port=" + port);
        }
        return flags;
    }
}
