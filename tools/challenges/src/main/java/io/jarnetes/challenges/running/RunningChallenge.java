package io.jarnetes.challenges.running;

import io.jarnetes.challenges.Attempt;
import io.jarnetes.challenges.Challenge;
import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.challenges.files.CurrentChallenge;
import io.jarnetes.challenges.files.Launchers;
import io.jarnetes.challenges.format.Folder;
import io.jarnetes.challenges.goals.Launch;
import io.jarnetes.challenges.goals.Outcome;
import io.jarnetes.challenges.goals.RealNodeGoal;
import io.jarnetes.challenges.setup.Stage;
import io.jarnetes.cluster.components.Activities;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.control.Request;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.StartProgress;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.up.Extension;
import io.jarnetes.cluster.up.FirstWrites;
import io.jarnetes.cluster.up.ReadyWait;
import io.jarnetes.cluster.up.RunningCluster;
import io.jarnetes.console.http.Feature;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A challenge inside {@code up}: its set-up, and its checks for the console and for commands. */
public final class RunningChallenge implements Extension {

    public static final Request.Ask CHECK = new Request.Ask("check");
    public static final Request.Ask AWAIT_REST = new Request.Ask("await-rest");

    private static final Duration WORK_LIMIT = Duration.ofSeconds(20);

    private final Path dir;
    private final Challenge challenge;
    private final Attempt attempt;
    private final Launchers launchers;
    private volatile Runnable restWait = () -> {};

    public RunningChallenge(Path dir, Launchers launchers) {
        this.launchers = launchers;
        this.dir = dir;
        this.challenge = Challenge.stored(dir);
        this.attempt =
                Attempt.current(dir)
                        .orElseThrow(() ->
                                new UserException(
                                        "the challenge's record is damaged; `jarnetes challenge reset NAME --data-dir %s` deletes its cluster and starts over"
                                                .formatted(ShellSyntax.current().quoted(dir))));
    }

    @Override
    public Optional<String> answer(String question) {
        if (question.equals(AWAIT_REST.question())) {
            restWait.run();
            return Optional.of("");
        }
        return question.equals(CHECK.question())
                ? Optional.of(GoalLines.write(goals()))
                : Optional.empty();
    }

    @Override
    public boolean needsStaticPods() {
        return true;
    }

    @Override
    public void launching(CommandLines.Line line) {
        Launch.record(dir, line);
    }

    @Override
    public boolean finishStart(RunningCluster cluster, CompletableFuture<Void> stop) {

        Stage stage =
                new Stage(
                        dir,
                        cluster.lines(),
                        cluster.control(),
                        Objects.requireNonNull(cluster.staticPods()),
                        cluster.programs().running(),
                        stop);
        if (open(stage, cluster.readyWait(), cluster.launched(), cluster.progress())) {
            cluster.markReady();
            cluster.progress().notice(introduction());
        }
        return true;
    }

    /**
     * Breaks a new cluster once it is healthy, or lets an old one come as far as it can. Returns
     * false if it is stopped first.
     */
    private boolean open(Stage stage, ReadyWait ready, Instant launched, StartProgress shown) {
        CompletableFuture<Void> stop = stage.stop();
        restWait = () -> awaitRest(stage, ready, launched);
        try {
            // The jar or Java may have moved since the last start.
            launchers.write(ChallengeFiles.programs(dir), ChallengeFiles.PROGRAMS);
        } catch (IOException e) {
            throw UserException.because("the shell's launchers can't be written", e);
        }
        if (ChallengeFiles.isBuilt(dir)) {
            stage.control().components().ready();
            new Settling(ready, shown).await(launched, stop, stage.staticPods()::awaitMirrors);
        } else if (awaitHealthy(ready, launched, stop, shown)) {
            stage.control().components().ready();
            stage.staticPods().awaitMirrors(stop);
            FirstWrites.await(stage.running(), stage.lines(), false, stop);
            challenge.setup().run(stage, challenge.goals());
            if (!stop.isDone()) {
                ChallengeFiles.markBuilt(dir);
            }
        }
        return !stop.isDone();
    }

    private boolean awaitHealthy(
            ReadyWait ready, Instant launched, CompletableFuture<Void> stop, StartProgress shown) {
        try {
            return ready.await(launched, stop, shown, ReadyWait.failWith(""));
        } catch (UserException e) {
            throw challenge
                    .folder()
                    .yaml(Folder.DEFINITION)
                    .find("cluster")
                    .flatMap(cluster -> cluster.find("flags"))
                    .map(flags ->
                            new UserException(
                                    flags.where() + ": with these flags, " + e.getMessage(), e))
                    .orElse(e);
        }
    }

    private String introduction() {
        return "this is the challenge %s, which is broken on purpose; `%s` shows the task"
                .formatted(challenge.name(), startCommand());
    }

    /** The view for the console. */
    public Feature view() {
        return new ChallengeView(challenge, attempt, this::goals, System::nanoTime);
    }

    /**
     * The file in which one challenge passes its console's address on to the next. Empty unless
     * this is the current challenge.
     */
    public Optional<Path> sharedConsoleAddress() {
        return CurrentChallenge.at(dir)
                .map(current -> DataDirectory.consoleAddress(current.root()));
    }

    /** The command that continues after a stop, and prints the console's address. */
    public String startCommand() {
        return ChallengeView.command("start", dir);
    }

    /** Checks the cluster, and records a success. May take seconds. */
    private List<Outcome> goals() {
        // Until then, the set-up is unfinished, or a fault may not have shown again.
        if (!StateFile.read(dir).phase().wasReady()) {
            return List.of();
        }
        List<Outcome> goals = challenge.goals().evaluate(dir);
        // A teacher's solution may rely on what works only here.
        if (attempt.source().isEmpty()) {
            goals = RealNodeGoal.addTo(goals, dir);
        }
        if (goals.stream().allMatch(Outcome::met)) {
            attempt.recordSolved();
        }
        return goals;
    }

    /** Waits until the cluster has reacted to all changes, as far as its damage allows. */
    private static void awaitRest(Stage stage, ReadyWait ready, Instant launched) {
        stage.staticPods().awaitEdits();
        Activities work = new Activities(stage.running(), WORK_LIMIT);
        try {
            new Settling(ready, StartProgress.silent())
                    .await(launched, stage.stop(), _ -> work.awaitRest());
        } catch (UserException _) {
            // A cluster that is broken on purpose may never come to rest. Its goals say what is
            // wrong.
        }
    }
}
