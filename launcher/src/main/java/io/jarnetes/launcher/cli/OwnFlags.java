package io.jarnetes.launcher.cli;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.FlagUsage;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.base.output.Suggestion;
import io.jarnetes.challenges.files.CurrentChallenge;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.text.TextEncoding;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.text.flags.FlagException;
import io.jarnetes.text.flags.FlagSyntax;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The flags of our own commands. Their syntax is that of upstream's flags, but their errors are in
 * plain words instead of Go's.
 */
public final class OwnFlags {

    static final int LAST_PORT = 65_535;
    private static final List<String> HELP = List.of("-h", "-help", "--help");

    private final Flags flags = new Flags(FlagSyntax.PFLAG);
    private final Map<String, String> wanted = new HashMap<>();
    private final Map<Flag<Integer>, Range> ranges = new HashMap<>();
    private @Nullable Flag<String> dataDir;

    private record Range(int least, int most, String words) {}

    /** Whether a command line asks for help, by any of the usual words. */
    static boolean askHelp(List<String> args) {
        int end = args.indexOf("--");
        return (end < 0 ? args : args.subList(0, end)).stream().anyMatch(HELP::contains);
    }

    public Flag<String> string(String name, String initial, String usage) {
        return flags.string(name, initial, usage);
    }

    public Flag<List<String>> strings(String name, List<String> initial, String usage) {
        return flags.strings(name, initial, usage);
    }

    public Flag<Boolean> bool(String name, boolean initial, String usage) {
        wanted.put("--" + name, "must be true or false");
        return flags.bool(name, initial, usage);
    }

    public Flag<Duration> duration(String name, Duration initial, String usage) {
        wanted.put("--" + name, "must be a duration, such as 30s");
        return flags.duration(name, initial, usage);
    }

    /** A flag for seconds, which may have a fraction. */
    Flag<Double> seconds(String name, double initial, String usage) {
        wanted.put("--" + name, "must be a number of seconds");
        return flags.number(name, initial, usage);
    }

    /** A flag for a whole number between {@code least} and {@code most}, both included. */
    public Flag<Integer> number(String name, int initial, int least, int most, String usage) {
        String range =
                most == Integer.MAX_VALUE
                        ? "must be a whole number, %d or more".formatted(least)
                        : "must be a whole number from %d to %d".formatted(least, most);
        return number(name, initial, new Range(least, most, range), usage);
    }

    /** A flag for a revision of etcd; 0 stands for the newest. */
    public Flag<Long> revision(String name, String usage) {
        wanted.put("--" + name, "must be a whole number, 0 or more");
        return flags.unsigned(name, 0, usage);
    }

    public Flag<Integer> port(String name, int initial, String usage) {
        return number(name, initial, new Range(0, LAST_PORT, portRange()), usage);
    }

    private Flag<Integer> number(String name, int initial, Range range, String usage) {
        wanted.put("--" + name, range.words());
        Flag<Integer> flag = flags.integer(name, initial, usage);
        ranges.put(flag, range);
        return flag;
    }

    /** The ports in a flag that takes a list of them. */
    public static List<Integer> ports(Flag<List<String>> flag) {
        for (String word : flag.get()) {
            if (!word.matches("[0-9]{1,5}") || Integer.parseInt(word) > LAST_PORT) {
                throw wrong("--" + flag.name(), word, portRange());
            }
        }
        return flag.get().stream().map(Integer::valueOf).toList();
    }

    private static String portRange() {
        return "ports go from 0 to " + LAST_PORT;
    }

    /** {@code --data-dir}, the directory of a control plane. */
    public Flag<String> dataDir(String usage) {
        dataDir = flags.string("data-dir", CurrentChallenge.resolved(DataDirectory.usual()), usage);
        return dataDir;
    }

    /** Tells an {@code up} that waits for a repair that a command uses its directory. */
    void announceUse() {
        try {
            if (dataDir != null) {
                DirectoryLock.touch(directory(dataDir));
            }
        } catch (UserException e) {
            // A command that needs the directory reports a wrong path itself.
        }
    }

    /** The absolute path of a directory that a flag names. */
    public static Path directory(Flag<String> flag) {
        if (flag.get().isEmpty()) {
            throw new UserException("--" + flag.name() + " is empty: it must name a directory");
        }
        try {
            Path dir = Path.of(flag.get()).toAbsolutePath().normalize();
            TextEncoding.readable(dir.toString());
            return dir;
        } catch (InvalidPathException e) {
            throw wrong("--" + flag.name(), flag.get(), "this is not a path: " + e.getReason());
        }
    }

    public void shorthand(char letter, Flag<?> flag) {
        flags.shorthand(letter, flag);
    }

    /**
     * Parses the arguments.
     *
     * @param command the command that the flags belong to, for the hint at the end of an error
     * @return the words that aren't flags
     */
    List<String> parse(String command, List<String> args) {
        try {
            flags.parse(args);
        } catch (FlagException e) {
            throw new UserException(message(command, e), e);
        }
        ranges.forEach((flag, range) -> {
            if (flag.get() < range.least() || flag.get() > range.most()) {
                throw wrong("--" + flag.name(), flag.get(), range.words());
            }
        });
        return flags.positional();
    }

    private static UserException wrong(String flag, Object value, String why) {
        return new UserException("%s %s: %s".formatted(flag, value, why));
    }

    private String message(String command, FlagException e) {
        return switch (e.kind()) {
            case MISSING_VALUE -> e.flag() + " needs a value";
            case BAD_VALUE ->
                    "%s %s: %s"
                            .formatted(
                                    e.flag(),
                                    e.word(),
                                    wanted.getOrDefault(e.flag(), e.getMessage()));
            case UNKNOWN_FLAG -> {
                List<String> known = flags.all().stream().map(flag -> "--" + flag.name()).toList();
                String close = Suggestion.of(e.flag(), known);
                yield "unknown flag: "
                        + e.flag()
                        + (close.isEmpty()
                                ? "; `jarnetes %s --help` lists the flags".formatted(command)
                                : close);
            }
        };
    }

    /** Refuses the first flag that was given but isn't allowed; its name ends the message. */
    void refuseAllBut(List<Flag<?>> allowed, String message) {
        for (Flag<?> flag : flags.all()) {
            if (flag.changed() && !allowed.contains(flag)) {
                throw new UserException(message + " --" + flag.name());
            }
        }
    }

    /** All flags. */
    public Flags all() {
        return flags;
    }

    /** The lines of a help text for some of the flags. */
    String usage(Predicate<Flag<?>> shown) {
        return FlagUsage.of(flags, shown);
    }
}
