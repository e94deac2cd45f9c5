package io.jarnetes.etcd.ctl.etcdctl;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.command.UsageStyle;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.ctl.text.Tabs;
import io.jarnetes.text.GoDuration;
import io.jarnetes.text.GoQuote;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Usage texts in etcd's own form: chapters with titles in capitals. */
record EtcdUsageStyle(Tool tool) implements UsageStyle {

    @Override
    public boolean usageOnStandardOutput() {
        return true;
    }

    @Override
    public boolean repeatsErrors() {
        return tool.at35();
    }

    @Override
    public String usage(Command command) {
        StringBuilder text = new StringBuilder();
        String name = command.root() ? command.name() : relative(command.path());
        chapter(text, "NAME", List.of(name + " - " + command.summary()));
        chapter(text, "USAGE", List.of(command.line()));
        if (command.root()) {
            chapter(text, "VERSION", List.of(tool.version()));
        }
        List<Command> below = new ArrayList<>();
        gather(command, below);
        if (!below.isEmpty()) {
            chapter(text, "API VERSION", List.of(tool.apiVersion()));
            text.append(tool.at35() ? "\n" : "");
            String prefix = command.path() + " ";
            chapter(
                    text,
                    "COMMANDS",
                    below.stream()
                            .filter(Command::isRunnable)
                            .map(c -> c.path().substring(prefix.length()) + "\t" + c.summary())
                            .toList());
        }
        // This also declares the command's flags and its description, so do it first.
        List<String> local = flags(command, flag -> !command.isGlobal(flag));
        if (!command.description().isEmpty()) {
            chapter(text, "DESCRIPTION", command.description().strip().lines().toList());
        }
        plain(text, "OPTIONS", local);
        plain(text, "GLOBAL OPTIONS", flags(command, command::isGlobal));
        return Tabs.align(text.toString());
    }

    private static String relative(String path) {
        return path.substring(path.indexOf(' ') + 1);
    }

    private static void gather(Command command, List<Command> below) {
        List<Command> children = new ArrayList<>(command.children());
        children.removeIf(child -> !child.isListed());
        if (command.root()) {
            Command help = new Command("help", "Help about any command").does(_ -> {});
            new Command(command.name(), "").add(help);
            children.add(help);
        }
        children.sort(Comparator.comparing(Command::name));
        for (Command child : children) {
            below.add(child);
            gather(child, below);
        }
    }

    private void chapter(StringBuilder text, String title, List<String> lines) {
        String indent = tool.at35() ? "\t" : "  ";
        plain(text, title, lines.stream().map(line -> indent + line).toList());
    }

    private static void plain(StringBuilder text, String title, List<String> lines) {
        if (!lines.isEmpty()) {
            text.append(title).append(":\n");
            lines.forEach(line -> text.append(line).append('\n'));
            text.append('\n');
        }
    }

    private static List<String> flags(Command command, Predicate<Flag<?>> which) {
        return command.flags().all().stream()
                .filter(which)
                .filter(flag -> !command.isHidden(flag))
                .sorted(Comparator.comparing(Flag::name))
                .map(flag -> flag(command, flag))
                .toList();
    }

    private static String flag(Command command, Flag<?> flag) {
        Character letter = command.flags().shorthandOf(flag);
        String name = (letter == null ? "      --" : "  -" + letter + ", --") + flag.name();
        String initial =
                switch (flag.defaultValue()) {
                    case Boolean on -> "[=" + on + "]";
                    case String word -> "=" + GoQuote.ofBytes(word);
                    case Duration time -> "=" + GoDuration.format(time);
                    case List<?> words -> "=" + String.valueOf(words).replace(", ", ",");
                    default -> "=" + flag.defaultValue();
                };
        return name + initial + "\t" + flag.usage();
    }
}
