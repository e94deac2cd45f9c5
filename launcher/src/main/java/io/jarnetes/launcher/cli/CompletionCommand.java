package io.jarnetes.launcher.cli;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.launcher.text.CommandName;
import io.jarnetes.launcher.text.UserException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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

    /** Flags whose value is a directory, which shells complete by themselves. */
    private static final String DIRECTORY_FLAGS = "--data-dir | --out";

    CompletionCommand() {
        super("completion", USAGE);
    }

    @Override
    public List<String> words() {
        return List.of("bash", "zsh", "fish");
    }

    @Override
    protected int run(Invocation invocation, List<String> words) {
        if (words.size() != 1) {
            throw new UserException("`completion` needs the name of a shell: bash, zsh or fish");
        }
        String name = CommandName.of(invocation.env()).text();
        String script =
                switch (words.getFirst()) {
                    case "bash" -> bash(name);
                    case "zsh" -> zsh(name);
                    case "fish" -> fish(name);
                    default ->
                            throw new UserException(
                                    "no completion for \"%s\"; choose bash, zsh or fish"
                                            .formatted(words.getFirst()));
                };
        invocation.out().print(script);
        return 0;
    }

    /** The words that may follow each command; the commands themselves are under the empty name. */
    private static Map<String, String> words(boolean withFlags) {
        Map<String, String> words = new LinkedHashMap<>();
        words.put("", String.join(" ", Programs.all().keySet()) + " help");
        Programs.own()
                .forEach((name, command) -> {
                    OwnCommand made = command.get();
                    List<String> all = new ArrayList<>(made.words());
                    if (withFlags) {
                        made.flags.all().all().forEach(flag -> all.add("--" + flag.name()));
                        all.add("--help");
                    }
                    words.put(name, String.join(" ", all));
                });
        return words;
    }

    private static String cases(String indent, String format) {
        StringBuilder cases = new StringBuilder();
        words(true)
                .forEach((command, words) ->
                        cases.append(indent)
                                .append(command.isEmpty() ? "''" : command)
                                .append(") ")
                                .append(format.formatted(words))
                                .append(" ;;\n"));
        return cases.toString();
    }

    private static String bash(String name) {
        return """
        _jarnetes() {
          local word=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD-1]} command= words= i
          for ((i = 1; i < COMP_CWORD; i++)); do
            case ${COMP_WORDS[i]} in -*) ;; *) command=${COMP_WORDS[i]}; break ;; esac
          done
          case $before in %s) return ;; esac
          case $command in
        %s  esac
          COMPREPLY=($(compgen -W "$words" -- "$word"))
        }
        complete -o default -F _jarnetes %s
        """
                .formatted(DIRECTORY_FLAGS, cases("    ", "words='%s'"), names(name));
    }

    private static String zsh(String name) {
        return """
        #compdef jarnetes
        _jarnetes() {
          local command=
          (( CURRENT > 2 )) && command=$words[2]
          case $words[CURRENT-1] in %s) _files -/; return ;; esac
          case $command in
        %s    *) _files ;;
          esac
        }
        compdef _jarnetes %s
        """
                .formatted(DIRECTORY_FLAGS, cases("    ", "compadd -- %s"), names(name));
    }

    private static String fish(String name) {
        StringBuilder script = new StringBuilder();
        for (String program : names(name).split(" ")) {
            String complete = "complete -c " + program.substring(program.lastIndexOf('/') + 1);
            words(false)
                    .forEach((command, words) -> {
                        String when =
                                command.isEmpty()
                                        ? "__fish_use_subcommand"
                                        : "'__fish_seen_subcommand_from " + command + "'";
                        if (!words.isEmpty()) {
                            script.append("%s -f -n %s -a '%s'%n".formatted(complete, when, words));
                        }
                    });
            Programs.own()
                    .forEach((command, made) -> {
                        for (Flag<?> flag : made.get().flags.all().all()) {
                            script.append(
                                    "%s -n '__fish_seen_subcommand_from %s' -l %s -d '%s'%n"
                                            .formatted(
                                                    complete,
                                                    command,
                                                    flag.name(),
                                                    flag.usage().replace("'", "\\'")));
                        }
                    });
        }
        return script.toString();
    }

    /** The names by which the program is called: the launcher's, and the one just used. */
    private static String names(String called) {
        return called.equals("jarnetes") || called.contains(" ")
                ? "jarnetes"
                : "jarnetes " + called;
    }
}
