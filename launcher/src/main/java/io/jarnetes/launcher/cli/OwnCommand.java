package io.jarnetes.launcher.cli;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.challenges.files.CurrentChallenge;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.UserException;
import java.util.List;

/**
 * A command of ours, as opposed to upstream's programs. All of them handle flags, help and errors
 * in the same way.
 */
public abstract class OwnCommand implements Program {

    public final OwnFlags flags = new OwnFlags();
    private final String name;
    private final String usage;

    /**
     * @param usage the lines of the help text above the flags
     */
    protected OwnCommand(String name, String usage) {
        this.name = name;
        this.usage = usage;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public int run(Invocation invocation) throws Exception {
        if (OwnFlags.askHelp(invocation.args())) {
            invocation.out().print(CommandName.of(invocation.env()).in(help(invocation.args())));
            return 0;
        }
        List<String> words =
                flags.parse(
                        name, invocation.args().stream().map(CurrentChallenge::resolved).toList());
        flags.announceUse();
        return run(invocation, words);
    }

    /** The help text; {@code args} may name a subcommand. */
    protected String help(List<String> args) {
        return usage + "\n" + flags.usage(flag -> true);
    }

    /** The words that may follow the command, for completion. */
    public List<String> words() {
        return List.of();
    }

    /**
     * Runs the command; the flags have their values by now.
     *
     * @param words the words of the command line that aren't flags
     */
    protected abstract int run(Invocation invocation, List<String> words) throws Exception;

    /** Refuses any words, for a command that takes only flags. */
    protected final void flagsOnly(List<String> words) {
        if (!words.isEmpty()) {
            throw new UserException(
                    "`%s` takes flags only, not \"%s\"".formatted(name, words.getFirst()));
        }
    }

    /** Returns the first word, which must be one of {@link #words}. */
    protected final String action(List<String> given) {
        if (given.isEmpty() || !words().contains(given.getFirst())) {
            throw new UserException("the first word must be one of " + String.join(", ", words()));
        }
        return given.getFirst();
    }

    /** The value of the flag, or {@code otherwise} if the flag wasn't given. */
    public static <T> T chosen(Flag<T> flag, T otherwise) {
        return flag.changed() ? flag.get() : otherwise;
    }
}
