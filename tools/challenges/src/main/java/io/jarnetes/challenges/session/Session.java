package io.jarnetes.challenges.session;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Invocation;
import io.jarnetes.challenges.Attempt;
import io.jarnetes.challenges.Challenge;
import io.jarnetes.challenges.files.ChallengeContainer;
import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.challenges.files.ChallengePolicy;
import io.jarnetes.challenges.format.Folder;
import io.jarnetes.challenges.goals.Outcome;
import io.jarnetes.challenges.goals.Verdict;
import io.jarnetes.challenges.running.GoalLines;
import io.jarnetes.challenges.running.RunningChallenge;
import io.jarnetes.cluster.control.ControlClient;
import io.jarnetes.cluster.control.Request;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.directory.PrivateFile;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.up.Detached;
import io.jarnetes.cluster.up.UpProcess;
import io.jarnetes.console.lessons.Language;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Starts, checks and stops the challenge of one data directory. It prints nothing. */
public final class Session {

    private static final long LOOK_NANOS = 20_000_000;

    private final Path dir;
    private final Invocation invocation;

    public Session(Path dir, Invocation invocation) {
        this.dir = dir.toAbsolutePath().normalize();
        this.invocation = invocation;
    }

    public void start(Folder folder, boolean ephemeral) {
        open(new Original(folder, ""), ephemeral, false, () -> {});
    }

    public void reset(Folder folder, boolean ephemeral) {
        open(new Original(folder, ""), ephemeral, true, () -> {});
    }

    /**
     * Builds the challenge, or continues it. Returns when the student can begin.
     *
     * @param anew whether to build it in place of any that the directory holds
     * @param beforeLaunch called once the challenge's files have been accepted
     */
    void open(Original original, boolean ephemeral, boolean anew, Runnable beforeLaunch) {
        // A mistake in the folder must cost neither a directory nor the running cluster.
        Challenge parsed =
                anew || !ChallengeFiles.isBuilt(dir) ? Challenge.read(original.folder()) : null;
        original.requireOutside(dir);
        try (FileChannel lock = ChallengeFiles.openLock(dir)) {
            while (lock.tryLock() == null) {
                pause();
            }
            boolean anyPorts =
                    ephemeral || Attempt.current(dir).filter(Attempt::isEphemeral).isPresent();
            if (anew) {
                ChallengeFiles.requireNoClusterInside(dir);
                kill();
            } else if (ChallengeFiles.isChallenge(dir)) {
                original.requireHeldBy(dir);
            }
            boolean runs = awaitOpen(() -> false);
            if (anew || (!runs && !ChallengeFiles.isBuilt(dir))) {
                install(
                        parsed == null ? Challenge.read(original.folder()) : parsed,
                        original.path());
            }
            Attempt.current(dir).orElseThrow().recordStart(anyPorts);
            beforeLaunch.run();
            if (!runs) {
                launch(anyPorts);
            }
        } catch (IOException e) {
            throw UserException.because(dir + " can't be used", e);
        }
    }

    /** Waits for a process that is starting or stopping; returns whether one runs then. */
    boolean awaitOpen(BooleanSupplier timedOut) {
        while (!timedOut.getAsBoolean() && DirectoryLock.isHeld(dir)) {
            if (StateFile.isReady(dir)) {
                return true;
            }
            pause();
        }
        return false;
    }

    private void pause() {
        if (invocation.stop().isDone()) {
            throw new UserException("interrupted");
        }
        LockSupport.parkNanos(LOOK_NANOS);
    }

    private void install(Challenge challenge, String path) throws IOException {
        // The zip has only the files that parsing has read.
        Folder folder = challenge.folder();
        if (ChallengeFiles.isChallenge(dir)) {
            ChallengeFiles.removeCluster(dir);
        }
        Attempt.begin(dir, challenge.summary(), path);
        PrivateFile.writeDurably(ChallengeFiles.definition(dir), folder.redrawn().zip());
    }

    private void launch(boolean ephemeral) throws IOException {
        Optional<Failure> error = up(ephemeral);
        // Two challenges that start together both find the usual ports free.
        if (error.filter(failure -> failure.kind() == Failure.Kind.PORT_IN_USE).isPresent()) {
            if (ChallengeContainer.of(invocation.env()).isPresent()) {
                throw new UserException(
                        "a lab runs one challenge at a time; stop the other one with `jarnetes challenge stop --data-dir DIR`");
            }
            error = up(true);
        }
        if (error.isPresent()) {
            throw new UserException(error.get());
        }
    }

    /** Returns the error of {@code up}, whose process has ended then. */
    private Optional<Failure> up(boolean ephemeral) throws IOException {
        List<String> args = new ArrayList<>(List.of("--data-dir=" + dir));
        Optional<ChallengeContainer> container = ChallengeContainer.of(invocation.env());
        if (container.isPresent()) {
            args.addAll(container.get().upFlags());
        } else if (ephemeral) {
            args.add("--ephemeral-ports");
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        CompletableFuture<Failure> reported = new CompletableFuture<>();
        Invocation silent =
                new Invocation(
                        args,
                        invocation.env(),
                        new PrintStream(
                                OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8),
                        new PrintStream(errors, true, StandardCharsets.UTF_8),
                        invocation.stop(),
                        invocation.time(),
                        invocation.warnings(),
                        reported::complete);
        if (new Detached(dir, ChallengePolicy.orUsual(dir), silent).start(null) == 0) {
            return Optional.empty();
        }
        Failure unknown = new Failure(Failure.Kind.OTHER, "interrupted; nothing is left running");
        String text = errors.toString(StandardCharsets.UTF_8).strip().replaceFirst("^up: ", "");
        return Optional.of(
                invocation.stop().isDone() ? unknown : reported.getNow(unknown).worded(text));
    }

    /** Stops the cluster in order, if it runs. */
    public void stop() {
        UpProcess.stop(dir, ChallengePolicy.orUsual(dir), invocation.stop());
    }

    /** Ends the cluster at once, if it runs. */
    public void kill() {
        UpProcess.kill(dir, ChallengePolicy.orUsual(dir));
    }

    private String ask(Request question) {
        return ControlClient.of(dir, ChallengePolicy.orUsual(dir), invocation, "challenge")
                .send(question);
    }

    void awaitRest() {
        ask(RunningChallenge.AWAIT_REST);
    }

    /**
     * Lets the cluster's process check the goals, and record a success.
     *
     * @throws UserException if it can't be asked
     */
    public List<Verdict> check(Language language) {
        List<Outcome> goals = GoalLines.read(ask(RunningChallenge.CHECK));
        if (goals.isEmpty()) {
            throw new UserException(
                    "the challenge on " + dir + " is just starting or stopping; try again");
        }
        return goals.stream().map(goal -> goal.in(language)).toList();
    }
}
