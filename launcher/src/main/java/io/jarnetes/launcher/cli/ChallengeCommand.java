package io.jarnetes.launcher.cli;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.base.output.Suggestion;
import io.jarnetes.challenges.Catalog;
import io.jarnetes.challenges.session.Attempts;
import io.jarnetes.challenges.session.ProgressList;
import io.jarnetes.challenges.session.Screen;
import io.jarnetes.challenges.session.Student;
import io.jarnetes.challenges.session.Trial;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.console.lessons.Language;
import io.jarnetes.launcher.install.ShellPrograms;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** {@code jarnetes challenge}: its words and flags. */
public final class ChallengeCommand extends OwnCommand {

    private static final String USAGE =
            """
            Usage: jarnetes challenge ACTION [NAME|FOLDER] [FLAGS]

            Gives you a broken cluster to repair, in a directory of its own. Without a NAME, it acts
            on the running challenge that the shell is connected to, or else on the last one started.

              list       shows the challenges and your progress
              start      builds the cluster, or continues where you left off, and shows the task;
                         in a shell that follows the challenges, it first stops the previous one
              check      shows the goals; exits with 0 if all are met, 1 if not, 2 if it can't check
              hint       shows the next of three hints
              solution   shows the repair, and explains the cause
              reset      deletes the cluster and your files in its directory, and builds it again
              stop       stops the cluster, and keeps your work
              test       for authors: runs the solution's commands, and confirms that the check
                         fails before them and passes after them
            """;

    private static final int CANNOT_CHECK = 2;

    private final Flag<String> dataDir =
            flags.string(
                    "data-dir",
                    "",
                    "The cluster's directory; by default, jarnetes-challenges/NAME.");
    private final Flag<Boolean> ephemeral =
            flags.bool(
                    "ephemeral-ports",
                    false,
                    "For start and reset: use any free ports, even if the usual ones are free.");
    private final Flag<String> lang =
            flags.string("lang", "", "en or zh-TW; by default, that of the locale.");
    private final Flag<String> output =
            flags.string(
                    "output", "text", "For list and check: text or json; for list, also name.");
    private final Flag<Duration> wait =
            flags.duration(
                    "wait",
                    Duration.ZERO,
                    "For check: how long to wait until all goals are met, such as 30s. For test: the same after the solution; 1m by default.");
    private final Flag<Boolean> commands =
            flags.bool(
                    "commands",
                    false,
                    "For solution: print only the commands, as a script for sh.");

    public ChallengeCommand() {
        super("challenge", USAGE);
        flags.shorthand('o', output);
    }

    @Override
    public List<String> words() {
        return List.of("list", "start", "check", "hint", "solution", "reset", "stop", "test");
    }

    @Override
    public int run(Invocation invocation) throws Exception {
        try {
            return super.run(invocation);
        } catch (RuntimeException e) {
            if (!invocation.args().stream()
                    .filter(words()::contains)
                    .findFirst()
                    .orElse("")
                    .equals("check")) {
                throw e;
            }
            String message = e instanceof UserException ? e.getMessage() : Sentence.of(e);
            invocation.err().println(CommandName.of(invocation.env()).in(name() + ": " + message));
            return CANNOT_CHECK;
        }
    }

    @Override
    protected int run(Invocation invocation, List<String> words) throws Exception {
        String verb = verb(words);
        checkFlags(verb);
        String word = words.size() > 1 ? words.getLast() : "";
        Path given = dataDir.changed() ? OwnFlags.directory(dataDir) : null;
        Attempts attempts = new Attempts(given, invocation.env(), Path.of("").toAbsolutePath());
        Screen screen = new Screen(invocation, language(invocation));
        Student student = new Student(attempts, screen, invocation, ShellPrograms::write);
        switch (verb) {
            case "list" -> {
                attempts.emptyDirWarning()
                        .ifPresent(text -> invocation.err().println(name() + ": " + text));
                new ProgressList(attempts).print(output.get(), screen);
            }
            case "start", "reset" -> student.start(word, ephemeral.get(), verb.equals("reset"));
            case "hint" -> student.hint(word);
            case "solution" -> student.solution(word, commands.get());
            case "stop" -> student.stop(word);
            case "test" -> {
                return Trial.run(Catalog.resolve(word), invocation, chosen(wait, Trial.USUAL_WAIT));
            }
            default -> {
                return student.check(word, wait.get(), output.get().equals("json")) ? 0 : 1;
            }
        }
        return 0;
    }

    private String verb(List<String> words) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        if (!words().contains(verb)) {
            throw new UserException(
                    "the first word must be one of "
                            + String.join(", ", words())
                            + Suggestion.of(verb, words()));
        }
        // An unset variable in a script mustn't reset the current challenge.
        if (words.size() > (verb.equals("list") ? 1 : 2) || words.getLast().isEmpty()) {
            throw new UserException(
                    "`challenge %s` has no use for \"%s\"".formatted(verb, words.getLast()));
        }
        if (verb.equals("test") && words.size() == 1) {
            throw new UserException("`challenge test` needs a challenge's folder");
        }
        return verb;
    }

    private void checkFlags(String verb) {
        List<Flag<?>> known =
                switch (verb) {
                    case "list" -> List.of(dataDir, lang, output);
                    case "start", "reset" -> List.of(dataDir, lang, ephemeral);
                    case "check" -> List.of(dataDir, lang, output, wait);
                    case "solution" -> List.of(dataDir, lang, commands);
                    // A test always takes free ports.
                    case "test" -> List.of(ephemeral, wait);
                    default -> List.of(dataDir, lang);
                };
        flags.refuseAllBut(known, "`challenge " + verb + "` has no use for");
        List<String> outputs =
                verb.equals("list") ? List.of("text", "name", "json") : List.of("text", "json");
        if (!outputs.contains(output.get())) {
            throw new UserException(
                    "--output %s: must be one of %s"
                            .formatted(output.get(), String.join(", ", outputs)));
        }
        if (wait.get().isNegative()) {
            throw new UserException("--wait can't be negative");
        }
    }

    private Language language(Invocation invocation) {
        if (!lang.changed()) {
            return Screen.languageOf(invocation.env(), Locale.getDefault());
        }
        return Stream.of(Language.values())
                .filter(language -> language.tag().equalsIgnoreCase(lang.get()))
                .findFirst()
                .orElseThrow(() ->
                        new UserException("--lang %s: must be en or zh-TW".formatted(lang.get())));
    }
}
