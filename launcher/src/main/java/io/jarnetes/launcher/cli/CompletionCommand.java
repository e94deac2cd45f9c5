package io.jarnetes.launcher.cli;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.command.Completion;
import java.util.List;

/**
 * {@code jarnetes completion}: prints scripts with which shells complete our own commands and
 * flags.
 */
final class CompletionCommand extends OwnCommand {

    private static final String USAGE =
            """
            Usage: jarnetes completion bash|zsh|fish

            Prints a script that completes commands and flags:

              bash:  source <(jarnetes completion bash)
              zsh:   source <(jarnetes completion zsh)
              fish:  jarnetes completion fish | source
            """;

    CompletionCommand() {
        super("completion", USAGE);
    }

    @Override
    public List<String> words() {
        return Completion.SHELLS;
    }

    @Override
    protected int run(Invocation invocation, List<String> words) {
        if (words.size() != 1) {
            throw new UserException("`completion` needs the name of a shell: bash, zsh or fish");
        }
        String shell = words.getFirst();
        if (!words().contains(shell)) {
            throw new UserException(
                    "no completion for \"%s\"; choose bash, zsh or fish".formatted(shell));
        }
        String called = CommandName.of(invocation.env()).text();
        List<String> names =
                called.equals("jarnetes") || called.contains(" ")
                        ? List.of("jarnetes")
                        : List.of("jarnetes", called);
        invocation.out().print(new Completion(commands(), names).script(shell));
        return 0;
    }

    private static Command commands() {
        Command root = new Command("jarnetes", "").add(new Command(CommandLine.HELP, ""));
        Programs.standalone().keySet().forEach(name -> root.add(new Command(name, "")));
        Programs.own().values().forEach(own -> root.add(describe(own.get())));
        return root;
    }

    private static Command describe(OwnCommand own) {
        Flags flags = own.flags.all();
        flags.bool("help", false, "Print the usage.");
        Command command = new Command(own.name(), "").withFlags(flags);
        own.words().forEach(word -> command.add(new Command(word, "").withFlags(flags)));
        return command;
    }
}
