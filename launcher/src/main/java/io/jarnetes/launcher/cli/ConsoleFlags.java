package io.jarnetes.launcher.cli;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.cluster.spec.ConsoleOptions;
import io.jarnetes.cluster.spec.ConsoleOptions.Mode;
import io.jarnetes.cluster.text.UserException;

/** The flags of {@code up} for its console. */
final class ConsoleFlags extends FlagGroup {

    private final Flag<String> mode =
            flags.string(
                    "console",
                    "on",
                    "The web console: on, read-only or off. With --temporary it is off unless you ask for it.");
    private final Flag<Integer> port =
            flags.port(
                    "console-port",
                    ConsoleOptions.USUAL.port(),
                    "The console's port on 127.0.0.1. Without this flag, a free one is used if the usual one is taken.");

    ConsoleFlags(OwnFlags flags) {
        super(flags);
    }

    ConsoleOptions options(boolean temporary, boolean ephemeral) {
        Mode chosen =
                switch (mode.get()) {
                    case "on" ->
                            temporary && !mode.changed() && !port.changed() ? Mode.OFF : Mode.ON;
                    case "read-only" -> Mode.READ_ONLY;
                    case "off" -> Mode.OFF;
                    default ->
                            throw new UserException(
                                    "--console %s: must be on, read-only or off"
                                            .formatted(mode.get()));
                };
        if (chosen == Mode.OFF && port.changed()) {
            throw new UserException("--console-port has no use with --console=off");
        }
        return new ConsoleOptions(
                chosen, ephemeral && !port.changed() ? 0 : port.get(), port.changed());
    }
}
