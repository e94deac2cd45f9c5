package io.jarnetes.etcd.ctl.command;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.text.flags.FlagSyntax;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One command: its name, its flags, and its action or its subcommands. */
public final class Command {
    /** The action of a command. */
    @FunctionalInterface
    public interface Action {
        /**
         * Runs the command.
         *
         * @throws ExitException to end with a message and a status other than 0
         */
        void run(List<String> args);
    }

    private final String use;
    private final String summary;
    private final Set<String> inherited = new HashSet<>();
    private final Set<String> hidden = new HashSet<>();
    private final List<Flag<?>> required = new ArrayList<>();
    private final List<Command> children = new ArrayList<>();
    private OptionalInt arguments = OptionalInt.empty();
    private List<String> accepted = List.of();
    private String description = "";
    private String examples = "";
    private @Nullable Flags flags;
    private @Nullable Flag<Boolean> help;
    private @Nullable Command parent;
    private @Nullable Action action;
    private @Nullable Consumer<Command> declaration;
    private boolean runnable;
    private boolean unlisted;

    /**
     * @param use the name and its arguments in usage texts, such as {@code "status <filename>"}
     * @param summary one line for the list of commands
     */
    public Command(String use, String summary) {
        this.use = use;
        this.summary = summary;
    }

    /** Adds a subcommand. */
    public Command add(Command child) {
        child.parent = this;
        children.add(child);
        return this;
    }

    /** Sets the command's action. Without one, the command shows its usage. */
    public Command does(Action what) {
        action = what;
        runnable = true;
        return this;
    }

    /**
     * Sets a function that declares flags and action when the command is first used, so that a
     * start doesn't spend time on other commands.
     *
     * @param declare calls {@link #flags} and, unless the command only has subcommands, {@link
     *     #does}
     */
    public Command declaredBy(Consumer<Command> declare) {
        declaration = declare;
        runnable = true;
        return this;
    }

    /** Like {@link #declaredBy}, for a command that only has subcommands. */
    public Command groupDeclaredBy(Consumer<Command> declare) {
        declaration = declare;
        return this;
    }

    private void declare() {
        Consumer<Command> pending = declaration;
        if (pending != null) {
            declaration = null;
            pending.accept(this);
        }
    }

    /** Sets the exact number of arguments. */
    public Command takes(int count) {
        arguments = OptionalInt.of(count);
        return this;
    }

    /** Sets the only arguments that the command accepts. */
    public Command accepts(List<String> words) {
        accepted = List.copyOf(words);
        return this;
    }

    /** Hides the command from lists; it can still be called. */
    public Command hidden(boolean out) {
        unlisted = out;
        return this;
    }

    /** Whether lists show the command. */
    public boolean isListed() {
        return !unlisted;
    }

    /** Sets a longer description for usage texts. */
    public Command describe(String text) {
        description = text;
        return this;
    }

    /** Sets examples for usage texts. */
    public Command examples(String text) {
        examples = text;
        return this;
    }

    /** Sets flags that were declared elsewhere, for a command that is only completed. */
    public Command withFlags(Flags declared) {
        flags = declared;
        return this;
    }

    /** The command's flags, for declaring more. */
    public Flags flags() {
        Flags known = flags;
        if (known == null) {
            known = new Flags(FlagSyntax.PFLAG);
            flags = known;
            help = known.bool("help", false, "help for " + name());
            known.shorthand('h', help);
        }
        declare();
        return known;
    }

    /** Declares a flag of all commands, which usage texts list separately. */
    public <T> Flag<T> global(Flag<T> flag) {
        inherited.add(flag.name());
        return flag;
    }

    /** Hides a flag from usage texts. */
    public <T> Flag<T> hide(Flag<T> flag) {
        hidden.add(flag.name());
        return flag;
    }

    /** Makes a flag mandatory. */
    public <T> Flag<T> require(Flag<T> flag) {
        required.add(flag);
        return flag;
    }

    /** The first word of {@code use}. */
    public String name() {
        int space = use.indexOf(' ');
        return space < 0 ? use : use.substring(0, space);
    }

    /** One line for the list of commands. */
    public String summary() {
        return summary;
    }

    /** The longer description; empty if there is none. */
    public String description() {
        return description;
    }

    String examples() {
        return examples;
    }

    /** The names from the program's name to this command. */
    public String path() {
        return parent == null ? name() : parent.path() + " " + name();
    }

    /** The path, followed by the arguments in usage texts. */
    public String line() {
        String line = parent == null ? use : parent.path() + " " + use;
        return accepted.isEmpty() ? line + " [flags]" : line;
    }

    /** The commands below this one, in the order in which they were added. */
    public List<Command> children() {
        return List.copyOf(children);
    }

    /** Whether the command has an action of its own. */
    public boolean isRunnable() {
        return runnable;
    }

    @Nullable Action action() {
        flags();
        return action;
    }

    boolean wantsHelp() {
        flags();
        return help != null && help.get();
    }

    void hideHelp() {
        hidden.add("help");
    }

    OptionalInt arguments() {
        return arguments;
    }

    List<String> accepted() {
        return accepted;
    }

    List<Flag<?>> required() {
        return required;
    }

    /** Whether this is the program itself. */
    public boolean root() {
        return parent == null;
    }

    /** Whether the flag is listed among those of all commands. */
    public boolean isGlobal(Flag<?> flag) {
        return !root() && inherited.contains(flag.name());
    }

    /**
     * Whether the flag is listed among those of all commands although only the commands of its
     * group have it.
     */
    boolean isOfGroup(Flag<?> flag) {
        return isGlobal(flag) && !program().isShared(flag);
    }

    private Command program() {
        Command above = parent;
        if (above != null) {
            return above.program();
        }
        flags();
        return this;
    }

    /** Whether all commands have the flag. */
    public boolean isShared(Flag<?> flag) {
        return inherited.contains(flag.name());
    }

    /** Whether usage texts hide the flag. */
    public boolean isHidden(Flag<?> flag) {
        return hidden.contains(flag.name());
    }

    /** The subcommand with this name, or the only one whose name begins with this word. */
    @Nullable Command find(String word) {
        List<Command> found = new ArrayList<>();
        for (Command child : children) {
            if (child.name().equals(word)) {
                return child;
            }
            if (child.name().startsWith(word)) {
                found.add(child);
            }
        }
        return found.size() == 1 ? found.getFirst() : null;
    }
}
