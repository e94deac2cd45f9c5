package io.jarnetes.etcd.ctl.etcdutl;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.storage.bbolt.Options;
import java.time.Duration;
import java.util.Optional;

/**
 * The flags of all commands.
 *
 * @param writeOut upstream's {@code --write-out}
 * @param compatibility this project's flag for the version whose output is used: 3.5, 3.6 or 3.7
 * @param timeout 3.7's {@code --timeout}: how long to wait for a db that is open elsewhere
 */
record Settings(
        Flag<String> writeOut,
        Flag<String> compatibility,
        Flag<Duration> timeout,
        Invocation invocation) {
    private static final Duration FOREVER = Duration.ofDays(36_500);
    private static final String VERSION_35 = "3.5.30";
    private static final String VERSION_36 = "3.6.14";
    private static final String VERSION_37 = "3.7.4";

    static Settings declare(Command command, Invocation invocation) {
        Flag<String> writeOut =
                command.global(
                        command.flags()
                                .string(
                                        "write-out",
                                        "simple",
                                        "set the output format (fields, json, protobuf, simple,"
                                                + " table)"));
        command.flags().shorthand('w', writeOut);
        Flag<String> compatibility =
                command.hide(
                        command.global(
                                command.flags()
                                        .string(
                                                "cluster-compatibility",
                                                "3.6",
                                                "version of etcdutl to behave like: 3.5, 3.6 or"
                                                        + " 3.7")));
        Flag<Duration> timeout =
                command.hide(
                        command.global(
                                command.flags()
                                        .duration(
                                                "timeout",
                                                Duration.ofSeconds(10),
                                                "time to wait to obtain a file lock on db file, 0"
                                                        + " to block indefinitely")));
        return new Settings(writeOut, compatibility, timeout, invocation);
    }

    /** How long to wait for a db that is open elsewhere; empty for no limit. */
    Optional<Duration> lockTimeout() {
        return isTimed() && timeout.get().isPositive()
                ? Optional.of(timeout.get())
                : Optional.empty();
    }

    /** The options for opening a db that may be open elsewhere. */
    Options opening() {
        return isTimed()
                ? Options.DEFAULTS.withLockTimeout(lockTimeout().orElse(FOREVER))
                : Options.DEFAULTS;
    }

    /**
     * Whether the time-out applies. The flag exists since 3.7, but is respected for all versions if
     * it is given.
     */
    private boolean isTimed() {
        return at37() || timeout.changed();
    }

    boolean at35() {
        return version().equals(VERSION_35);
    }

    boolean at37() {
        return version().equals(VERSION_37);
    }

    String version() {
        return switch (compatibility.get()) {
            case "3.5" -> VERSION_35;
            case "3.6" -> VERSION_36;
            case "3.7" -> VERSION_37;
            default ->
                    throw new ExitException(
                            ExitException.BAD_FEATURE,
                            "--cluster-compatibility must be 3.5, 3.6 or 3.7, not "
                                    + compatibility.get());
        };
    }

    Printer printer() {
        return Printer.of(writeOut.get(), invocation.out(), at35(), at37());
    }
}
