package io.jarnetes.etcd.ctl.command;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.FlagUsage;
import io.jarnetes.text.GoDuration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** cobra's usage text. */
public final class Usage {
    private static final int LEAST_NAME_WIDTH = 11;
    static final String HELP_NAME = "help";
    static final String HELP_SUMMARY = "Help about any command";

    private Usage() {}

    static String of(Command command) {
        StringBuilder text = new StringBuilder("Usage:");
        if (command.isRunnable()) {
            text.append("\n  ").append(command.line());
        }
        if (!command.children().isEmpty()) {
            text.append("\n  ").append(command.path()).append(" [command]");
            commands(text, command);
        }
        flags(text, command, "Flags", flag -> !command.isGlobal(flag));
        flags(text, command, "Global Flags", command::isGlobal);
        if (!command.children().isEmpty()) {
            text.append("\n\n").append(more(command));
        }
        return text.append('\n').toString();
    }

    /**
     * The text for a program that lists its commands in groups and the flags of all commands
     * elsewhere.
     *
     * @param groups names of commands by the title of their group; empty below the program itself
     * @param summary gives the summary of a command in the list
     */
    public static String grouped(
            Command command, Map<String, List<String>> groups, Function<Command, String> summary) {
        StringBuilder text = new StringBuilder("Usage:");
        if (command.isRunnable()) {
            text.append("\n  ").append(command.line());
        }
        if (!command.children().isEmpty()) {
            text.append("\n  ").append(command.path()).append(" [command]");
        }
        if (!command.examples().isEmpty()) {
            text.append("\n\nExamples:\n").append(command.examples());
        }
        if (groups.isEmpty() && !command.children().isEmpty()) {
            commands(text, command);
        }
        groups.forEach((title, names) -> {
            text.append("\n\n").append(title);
            for (String name : names) {
                Command child = name.equals(HELP_NAME) ? null : command.find(name);
                command(text, name, child == null ? HELP_SUMMARY : summary.apply(child));
            }
        });
        flags(text, command, "Flags", flag -> !command.root() && !command.isShared(flag));
        flags(text, command, "Global Flags", command::isOfGroup);
        if (!command.children().isEmpty()) {
            text.append("\n\n").append(more(command));
        }
        return text.append('\n').toString();
    }

    private static String more(Command command) {
        return "Use \""
                + command.path()
                + " [command] --help\" for more information about a command.";
    }

    /** The flags of all commands, without hidden ones. */
    public static String shared(Command command) {
        StringBuilder text = new StringBuilder();
        lines(text, command, command::isShared);
        return text.substring(1) + "\n";
    }

    private static void commands(StringBuilder text, Command command) {
        text.append("\n\nAvailable Commands:");
        List<Command> shown = new ArrayList<>(command.children());
        shown.removeIf(child -> !child.isListed());
        if (command.root()) {
            shown.add(new Command(HELP_NAME, HELP_SUMMARY));
        }
        shown.sort(Comparator.comparing(Command::name));
        shown.forEach(child -> command(text, child.name(), child.summary()));
    }

    private static void command(StringBuilder text, String name, String summary) {
        text.append("\n  ")
                .append(name)
                .repeat(' ', Math.max(0, LEAST_NAME_WIDTH - name.length()) + 1)
                .append(summary);
    }

    private static void flags(
            StringBuilder text, Command command, String title, Predicate<Flag<?>> which) {
        StringBuilder lines = new StringBuilder();
        lines(lines, command, which);
        if (!lines.isEmpty()) {
            text.append("\n\n").append(title).append(':').append(lines);
        }
    }

    private static void lines(StringBuilder text, Command command, Predicate<Flag<?>> which) {
        List<Flag<?>> shown =
                command.flags().all().stream()
                        .filter(which)
                        .filter(flag -> !command.isHidden(flag))
                        .sorted(Comparator.comparing(Flag::name))
                        .toList();
        int width = shown.stream().mapToInt(flag -> left(command, flag).length()).max().orElse(0);
        for (Flag<?> flag : shown) {
            String left = left(command, flag);
            text.append('\n')
                    .append(left)
                    .repeat(' ', width - left.length() + 3)
                    .append(flag.usage())
                    .append(initial(flag));
        }
    }

    private static String left(Command command, Flag<?> flag) {
        return FlagUsage.synopsis(command.flags(), flag);
    }

    private static String initial(Flag<?> flag) {
        Object value = flag.defaultValue();
        if (value.equals("") || value.equals(false) || value.equals(0L) || value.equals(0)) {
            return "";
        }
        if (value instanceof Duration time) {
            return " (default " + GoDuration.format(time) + ")";
        }
        return " (default " + (value instanceof String ? "\"" + value + "\"" : value) + ")";
    }
}
