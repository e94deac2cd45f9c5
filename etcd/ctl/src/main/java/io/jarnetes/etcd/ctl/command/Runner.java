package io.jarnetes.etcd.ctl.command;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Invocation;
import io.jarnetes.etcd.storage.disk.CorruptFileException;
import io.jarnetes.text.flags.FlagException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the called command, parses its flags and runs it. */
public final class Runner {
    private final Command root;
    private final Invocation invocation;
    private final UsageStyle style;

    public Runner(Command root, Invocation invocation) {
        this(root, invocation, UsageStyle.PLAIN);
    }

    public Runner(Command root, Invocation invocation, UsageStyle style) {
        this.root = root;
        this.invocation = invocation;
        this.style = style;
    }

    /** A command and its remaining words. */
    private record Found(Command command, List<String> words) {}

    /** Runs to the end; returns the exit status. */
    public int run() {
        Found found = find(root, invocation.args());
        Command command = found.command();
        List<String> words = found.words();
        int first = command.flags().firstPositional(words);
        if (command.root() && first >= 0) {
            if (words.get(first).equals("help")) {
                return help(words.subList(first + 1, words.size()));
            }
            return unknown(words.get(first));
        }
        try {
            List<String> args = command.flags().parse(words);
            if (command.wantsHelp() || command.action() == null) {
                invocation.out().print(style.help(command));
                return 0;
            }
            check(command, args);
            return act(command, args);
        } catch (FlagException e) {
            return misused(command, String.valueOf(e.getMessage()));
        }
    }

    private int act(Command command, List<String> args) {
        try {
            Command.Action action = command.action();
            if (action != null) {
                action.run(args);
            }
            return 0;
        } catch (ExitException e) {
            if (e.getMessage() instanceof String message) {
                report(
                        message,
                        e.getCause() instanceof CorruptFileException damage
                                ? new Failure(
                                        Failure.Kind.DATA_DAMAGED,
                                        damage.file(),
                                        damage.found(),
                                        "")
                                : new Failure(Failure.Kind.OTHER, message));
            }
            return e.status();
        }
    }

    private void report(String message, Failure failure) {
        invocation.err().println("Error: " + message);
        invocation.failures().accept(failure);
    }

    /** Follows the names of subcommands, even if there are flags between them. */
    private static Found find(Command from, List<String> all) {
        Command command = from;
        List<String> words = new ArrayList<>(all);
        while (true) {
            int at = command.flags().firstPositional(words);
            Command child = at < 0 ? null : command.find(words.get(at));
            if (child == null) {
                return new Found(command, words);
            }
            words.remove(at);
            command = child;
        }
    }

    private static void check(Command command, List<String> args) throws FlagException {
        if (command.arguments().isPresent() && command.arguments().getAsInt() != args.size()) {
            throw new FlagException(
                    FlagException.Kind.BAD_VALUE,
                    "accepts %d arg(s), received %d"
                            .formatted(command.arguments().getAsInt(), args.size()));
        }
        for (String word : args) {
            if (!command.accepted().isEmpty() && !command.accepted().contains(word)) {
                throw new FlagException(
                        FlagException.Kind.BAD_VALUE,
                        "invalid argument \"" + word + "\" for \"" + command.path() + "\"");
            }
        }
        if (command.required().isEmpty()) {
            return;
        }
        String missing =
                command.required().stream()
                        .filter(flag -> !flag.changed())
                        .map(flag -> '"' + flag.name() + '"')
                        .sorted()
                        .collect(Collectors.joining(", "));
        if (!missing.isEmpty()) {
            throw new FlagException(
                    FlagException.Kind.MISSING_VALUE, "required flag(s) " + missing + " not set");
        }
    }

    private int misused(Command command, String message) {
        report(message, new Failure(Failure.Kind.OTHER, message));
        if (style.usageOnStandardOutput()) {
            invocation.out().print(style.usage(command));
            invocation.out().flush();
            invocation.err().println();
        } else {
            invocation.err().println(style.usage(command));
        }
        return repeat(message);
    }

    private int unknown(String word) {
        String message =
                "unknown command \""
                        + word
                        + "\" for \""
                        + root.name()
                        + "\""
                        + Suggestions.text(root, word);
        invocation.err().println("Error: " + message);
        invocation.err().println("Run '" + root.name() + " --help' for usage.");
        return repeat(message);
    }

    private int repeat(String message) {
        if (style.repeatsErrors()) {
            invocation.err().println("Error: " + message);
        }
        return ExitException.ERROR;
    }

    private int help(List<String> topic) {
        Found found = find(root, topic);
        String left = found.words().isEmpty() ? null : found.words().getFirst();
        if (left != null && found.command().root() && !left.startsWith("-")) {
            invocation.err().println("Unknown help topic [`" + String.join("` `", topic) + "`]");
            // At this point, cobra hasn't added the help flag to the root yet.
            root.hideHelp();
            String usage = style.usage(root);
            (style.usageOnStandardOutput() ? invocation.out() : invocation.err()).print(usage);
            return 0;
        }
        invocation.out().print(style.help(found.command()));
        return 0;
    }
}
