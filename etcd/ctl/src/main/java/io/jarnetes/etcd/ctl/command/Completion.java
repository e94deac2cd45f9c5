package io.jarnetes.etcd.ctl.command;

import io.jarnetes.base.flags.Flag;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Shell scripts for completing a program's command line. They contain all commands and flags, so
 * that no program is started while the user types.
 */
public final class Completion {
    public static final List<String> SHELLS = List.of("bash", "zsh", "fish");

    /** Flags with a fixed set of values. */
    private static final Map<String, String> CHOICES = new LinkedHashMap<>();

    static {
        CHOICES.put("write-out", "fields json protobuf simple table");
        CHOICES.put("consistency", "l s");
        CHOICES.put("order", "ASCEND DESCEND");
        CHOICES.put("sort-by", "CREATE KEY MODIFY VALUE VERSION");
        CHOICES.put("load", "small medium large xLarge");
    }

    private final String program;
    private final List<String> names;
    private final List<Command> commands = new ArrayList<>();

    /**
     * @param names the names or paths by which users call the program
     */
    public Completion(Command root, List<String> names) {
        this.names = names;
        program = root.name();
        gather(root);
    }

    private void gather(Command command) {
        commands.add(command);
        command.children().stream()
                .sorted(Comparator.comparing(Command::name))
                .forEach(this::gather);
    }

    /** Makes {@code completion} print the script for the given shell. */
    public static void declare(Command completion, Command root, java.io.PrintStream out) {
        completion
                .takes(1)
                .accepts(SHELLS)
                .describe(
                        """
                        Prints a script that completes commands and flags.

                        bash:  source <(%1$s completion bash)
                        zsh:   source <(%1$s completion zsh)
                        fish:  %1$s completion fish | source
                        """
                                .formatted(root.name()))
                .does(args ->
                        out.print(
                                new Completion(root, List.of(root.name()))
                                        .script(args.getFirst())));
    }

    public String script(String shell) {
        return switch (shell) {
            case "bash" -> bash();
            case "zsh" -> zsh();
            default -> fish();
        };
    }

    private String paths(String separator) {
        return commands.stream()
                .filter(command -> !command.root())
                .map(command -> "'" + command.path() + "'")
                .collect(Collectors.joining(separator));
    }

    private static List<Flag<?>> flags(Command command) {
        return command.flags().all().stream()
                .filter(flag -> !command.isHidden(flag))
                .sorted(Comparator.<Flag<?>, String>comparing(Flag::name))
                .toList();
    }

    /** A flag as it is typed, such as {@code --user}. */
    private static String word(Flag<?> flag) {
        return "--" + flag.name();
    }

    /** The branches of a {@code case} in bash and zsh that list the values of each flag. */
    private static String choices(String action, String folders) {
        StringBuilder text =
                new StringBuilder("    --data-dir | --out) " + folders + "; return ;;\n");
        CHOICES.forEach((flag, words) -> {
            String letter = flag.equals("write-out") ? " | -w" : "";
            text.append(
                    "    --%s%s) %s; return ;;\n".formatted(flag, letter, action.formatted(words)));
        });
        return text.toString();
    }

    private String bash() {
        StringBuilder text = new StringBuilder();
        text.append("# bash completion for %s\n_%s() {\n".formatted(program, program));
        text.append("  local word=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD-1]}\n");
        text.append("  local at=%s commands='' flags='' i\n".formatted(program));
        text.append("  for ((i = 1; i < COMP_CWORD; i++)); do\n");
        text.append("    case \"$at ${COMP_WORDS[i]}\" in\n");
        text.append("      %s) at+=\" ${COMP_WORDS[i]}\" ;;\n".formatted(paths(" | ")));
        text.append("    esac\n  done\n  case $before in\n");
        text.append(choices("COMPREPLY=($(compgen -W '%s' -- \"$word\"))", "COMPREPLY=()"));
        text.append("  esac\n  case $at in\n");
        for (Command command : commands) {
            String below =
                    command.children().stream()
                            .map(Command::name)
                            .sorted()
                            .collect(Collectors.joining(" "));
            String flags =
                    flags(command).stream().map(Completion::word).collect(Collectors.joining(" "));
            text.append(
                    "    '%s') commands='%s' flags='%s' ;;\n"
                            .formatted(command.path(), below, flags));
        }
        text.append("  esac\n  [[ $word == -* ]] && commands=$flags\n");
        text.append("  COMPREPLY=($(compgen -W \"$commands\" -- \"$word\"))\n}\n");
        text.append("complete -o default -F _%s %s\n".formatted(program, String.join(" ", names)));
        return text.toString();
    }

    /** A name with its description, in the format of zsh's {@code _describe}. */
    private static String described(String name, String summary) {
        return "'"
                + name.replace(":", "\\:")
                + ":"
                + summary.replace("'", "'\\''").replace(":", "\\:")
                + "'";
    }

    private String zsh() {
        StringBuilder text = new StringBuilder();
        text.append("#compdef %s\n_%s() {\n".formatted(program, program));
        text.append("  local at=%s i\n  local -a commands flags\n".formatted(program));
        text.append("  for ((i = 2; i < CURRENT; i++)); do\n");
        text.append("    case \"$at ${words[i]}\" in\n");
        text.append("      %s) at+=\" ${words[i]}\" ;;\n".formatted(paths(" | ")));
        text.append("    esac\n  done\n  case ${words[CURRENT-1]} in\n");
        text.append(choices("compadd %s", "_files -/"));
        text.append("  esac\n  case $at in\n");
        for (Command command : commands) {
            String below =
                    command.children().stream()
                            .sorted(Comparator.comparing(Command::name))
                            .map(child -> described(child.name(), child.summary()))
                            .collect(Collectors.joining(" "));
            String flags =
                    flags(command).stream()
                            .map(flag -> described(word(flag), flag.usage()))
                            .collect(Collectors.joining(" "));
            text.append(
                    "    '%s') commands=(%s) flags=(%s) ;;\n"
                            .formatted(command.path(), below, flags));
        }
        text.append("  esac\n  if [[ $PREFIX == -* ]]; then\n    _describe flag flags\n");
        text.append("  elif ((${#commands})); then\n    _describe command commands\n");
        text.append("  else\n    _files\n  fi\n}\n");
        text.append(
                "if [[ $funcstack[1] == _%s ]]; then _%s; else compdef _%s %s; fi\n"
                        .formatted(program, program, program, String.join(" ", names)));
        return text.toString();
    }

    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }

    private String fish() {
        StringBuilder text = new StringBuilder();
        String at = "__" + program + "_at";
        text.append("# fish completion for %s\nfunction %s\n".formatted(program, at));
        text.append("  set -l at %s\n  set -l words (commandline -opc)\n".formatted(program));
        text.append("  for word in $words[2..]\n");
        text.append("    if contains -- \"$at $word\" %s\n".formatted(paths(" ")));
        text.append("      set at \"$at $word\"\n    end\n  end\n");
        text.append("  test \"$at\" = \"$argv[1]\"\nend\n");
        for (Command command : commands) {
            String where =
                    "complete -c %s -n %s"
                            .formatted(
                                    String.join(" -c ", names).replaceAll("\\S*/", ""),
                                    quoted(at + " \"" + command.path() + "\""));
            for (Command child : command.children()) {
                text.append(
                        "%s -f -a %s -d %s\n"
                                .formatted(where, child.name(), quoted(child.summary())));
            }
            for (Flag<?> flag : flags(command)) {
                Character letter = command.flags().shorthandOf(flag);
                String choices = CHOICES.get(flag.name());
                text.append("%s -l %s".formatted(where, flag.name()));
                text.append(letter == null ? "" : " -s " + letter);
                text.append(flag.type().equals("bool") ? "" : " -r");
                text.append(choices == null ? "" : " -f -a " + quoted(choices));
                text.append(" -d %s\n".formatted(quoted(flag.usage())));
            }
        }
        return text.toString();
    }
}
