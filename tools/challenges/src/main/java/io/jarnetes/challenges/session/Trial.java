package io.jarnetes.challenges.session;

import io.jarnetes.backup.registry.Printable;
import io.jarnetes.base.Invocation;
import io.jarnetes.challenges.Challenge;
import io.jarnetes.challenges.format.Folder;
import io.jarnetes.challenges.format.Script;
import io.jarnetes.challenges.goals.Verdict;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import io.jarnetes.console.lessons.Language;
import io.jarnetes.os.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** {@code challenge test}: plays a challenge on a temporary cluster, and prints each phase. */
public final class Trial {

    public static final Duration USUAL_WAIT = Duration.ofMinutes(1);

    private static final Duration COMMANDS_LIMIT = Duration.ofMinutes(5);

    private final Challenge challenge;
    private final Invocation invocation;
    private final TrialShell shell;
    private final Path home;
    private final Path dataDir;
    private final Session session;
    private final GoalWatch watch;
    private String phase = "";
    private String output = "";

    private Trial(Challenge challenge, Invocation invocation, TrialShell shell, Path home) {
        this.challenge = challenge;
        this.invocation = invocation;
        this.shell = shell;
        this.home = home;
        this.dataDir = home.resolve("data");
        this.session = new Session(dataDir, invocation);
        this.watch = new GoalWatch(this::check, session::awaitRest);
    }

    /**
     * Returns the exit status.
     *
     * @param wait how long the solution may take to show its effect on an idle machine
     */
    public static int run(Folder folder, Invocation invocation, Duration wait)
            throws IOException, InterruptedException {
        Challenge challenge = Challenge.read(folder);
        TrialShell shell = new TrialShell(invocation, COMMANDS_LIMIT);
        var _ = TrialShell.find("kubectl", invocation.env(), "install it first");
        invocation
                .out()
                .printf(
                        "Testing %s on a temporary cluster. This runs its author's shell commands on this machine.%n",
                        challenge.name());
        Path home = Files.createTempDirectory("jarnetes-challenge-").toRealPath();
        Trial trial = new Trial(challenge, invocation, shell, home);
        try {
            trial.playStart();
            trial.playSolution(wait);
            trial.playWrongRepairs();
            return 0;
        } catch (UserException e) {
            // Ctrl-C also reaches the shell, whose failure isn't the author's mistake.
            trial.checkInterrupt();
            trial.printFailure(String.valueOf(e.getMessage()));
            return 1;
        } finally {
            shell.endProcesses();
            trial.session.kill();
            Folders.delete(home);
        }
    }

    private void playStart() {
        String setup = challenge.folder().yaml(Folder.DEFINITION).get("setup").where();
        phase = "the check fails at the start";
        session.start(challenge.folder(), true);
        List<Verdict> first = check();
        require(!GoalWatch.passes(first), setup + ": all goals are met after the set-up");
        // Such a goal either guards against wrong repairs, or has a typo. The last one is implicit.
        first.stream()
                .limit(first.size() - 1L)
                .filter(Verdict::met)
                .forEach(goal ->
                        invocation.out().println("note  met from the start: " + goal.text()));

        phase = "the check fails after a restart";
        session.stop();
        checkInterrupt();
        session.start(challenge.folder(), true);
        List<Verdict> later = watch.untilSettled(goals -> !goals.equals(first));
        require(!GoalWatch.passes(later), setup + ": the fault doesn't last; all goals are met");
    }

    private void playSolution(Duration wait) throws IOException, InterruptedException {
        phase = "the check passes after the solution";
        String where = type(challenge.repair());
        ProgressTimeout timeout = new ProgressTimeout(wait);
        List<Verdict> goals = watch.untilPassed(() -> wait.isZero() || timeout.exhausted());
        require(
                GoalWatch.passes(goals),
                where + ": the commands succeeded, but not all goals are met" + unmet(goals));
    }

    private void playWrongRepairs() throws IOException, InterruptedException {
        if (challenge.wrongRepairs().isEmpty()) {
            invocation.out().println("skip  there is no wrong.md with repairs that must fail");
        }
        for (Script wrong : challenge.wrongRepairs()) {
            phase = "the check fails after " + wrong.where();
            shell.endProcesses();
            session.reset(challenge.folder(), true);
            String where = type(List.of(wrong));
            // The last goal is that the API server answers.
            List<Verdict> goals = watch.untilSettled(each -> !each.getLast().met());
            require(
                    !GoalWatch.passes(goals),
                    where + ": all goals are met after this wrong repair");
        }
    }

    /** Runs blocks, which must succeed. Returns the file and line of the last one that ran. */
    private String type(List<Script> blocks) throws IOException, InterruptedException {
        checkInterrupt();
        TrialShell.Result result =
                shell.run(blocks, dataDir, Files.createTempDirectory(home, "sh"));
        output = result.output();
        if (result.problem() != null) {
            throw new UserException(result.where() + ": " + result.problem() + unmetNow());
        }
        return result.where();
    }

    private List<Verdict> check() {
        checkInterrupt();
        return session.check(Language.ENGLISH);
    }

    private void checkInterrupt() {
        if (invocation.stop().isDone()) {
            throw new UserException("the test was interrupted");
        }
    }

    /** Ends the phase. */
    private void require(boolean expected, String otherwise) {
        if (!expected) {
            throw new UserException(otherwise);
        }
        invocation.out().println("ok    " + phase);
        output = "";
    }

    private String unmetNow() {
        try {
            return unmet(check());
        } catch (UserException e) {
            return "\nThe goals can't be checked: " + e.getMessage();
        }
    }

    private static String unmet(List<Verdict> goals) {
        return goals.stream()
                .filter(goal -> !goal.met())
                .map(goal -> "\nNot met: " + goal.text() + "\n  " + goal.reason())
                .collect(Collectors.joining());
    }

    private void printFailure(String problem) {
        String shown = output.isBlank() ? "" : "\nThe shell's last output:\n" + output.indent(2);
        invocation.out().println("FAIL  " + phase);
        invocation.out().print(Printable.text((problem + shown).indent(6)));
    }
}
