package io.jarnetes.launcher.challenge.session;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.base.probe.ChallengeProbe;
import io.jarnetes.console.lessons.Language;
import io.jarnetes.launcher.challenge.Attempt;
import io.jarnetes.launcher.challenge.Challenge;
import io.jarnetes.launcher.challenge.Summary;
import io.jarnetes.launcher.challenge.Verdict;
import io.jarnetes.launcher.challenge.format.Folder;
import io.jarnetes.launcher.challenge.format.Text;
import io.jarnetes.launcher.cluster.ControlClient;
import io.jarnetes.launcher.directory.ChallengeContainer;
import io.jarnetes.launcher.directory.ChallengeFiles;
import io.jarnetes.launcher.directory.DataDirectory;
import io.jarnetes.launcher.directory.DirectoryLock;
import io.jarnetes.launcher.directory.PrivateFile;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.launcher.up.Detached;
import io.jarnetes.launcher.up.UpProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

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
        start(new Original(folder, ""), ephemeral);
    }

    public void reset(Folder folder, boolean ephemeral) {
        reset(new Original(folder, ""), ephemeral);
    }

    /** Builds the challenge, or continues it. Returns when the student can begin. */
    void start(Original source, boolean ephemeral) {
        open(source, ephemeral, false);
    }

    /** Builds the challenge anew, in place of any that the directory holds. */
    void reset(Original source, boolean ephemeral) {
        open(source, ephemeral, true);
    }

    private void open(Original source, boolean ephemeral, boolean anew) {
        // A mistake in the folder must cost neither a directory nor the running cluster.
        if (anew || !ChallengeFiles.isBuilt(dir)) {
            var _ = Challenge.read(source.folder());
        }
        source.requireOutside(dir);
        try (FileChannel lock = ChallengeFiles.openLock(dir)) {
            while (lock.tryLock() == null) {
                pause();
            }
            boolean free =
                    ephemeral || Attempt.current(dir).filter(Attempt::isEphemeral).isPresent();
            if (anew) {
                kill();
            } else if (ChallengeFiles.isChallenge(dir)) {
                source.requireHeldBy(dir);
            }
            boolean runs = awaitOpen();
            if (anew || (!runs && !ChallengeFiles.isBuilt(dir))) {
                install(source);
            }
            Attempt.current(dir).orElseThrow().recordStart(free);
            if (!runs) {
                launch(free);
            }
        } catch (IOException e) {
            throw new UserException(dir + " can't be used: " + Sentence.of(e), e);
        }
    }

    /** Waits for a process that is starting or stopping; returns whether one runs then. */
    private boolean awaitOpen() {
        while (DirectoryLock.isHeld(dir)) {
            if (DirectoryLock.isReady(dir) && Files.exists(DataDirectory.envFile(dir))) {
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

    private void install(Original source) throws IOException {
        // The zip has only the files that parsing has read.
        Folder folder = Challenge.read(source.folder()).folder();
        if (ChallengeFiles.isChallenge(dir)) {
            ChallengeFiles.removeCluster(dir);
        }
        Attempt.begin(dir, Summary.read(folder), source.path());
        PrivateFile.write(ChallengeFiles.definition(dir), folder.redrawn().zip());
    }

    private void launch(boolean ephemeral) throws IOException {
        Optional<String> error = up(ephemeral);
        // Two challenges that start together both find the usual ports free.
        if (error.filter(text -> text.contains(" in use")).isPresent()) {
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
    private Optional<String> up(boolean ephemeral) throws IOException {
        List<String> args = new ArrayList<>(List.of("--data-dir=" + dir));
        Optional<ChallengeContainer> container = ChallengeContainer.of(invocation.env());
        if (container.isPresent()) {
            args.addAll(container.get().upFlags());
        } else if (ephemeral) {
            args.add("--ephemeral-ports");
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        Invocation silent =
                new Invocation(
                        args,
                        invocation.env(),
                        new PrintStream(
                                OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8),
                        new PrintStream(errors, true, StandardCharsets.UTF_8),
                        invocation.stop());
        if (new Detached(dir, silent).start(null) == 0) {
            return Optional.empty();
        }
        return Optional.of(
                invocation.stop().isDone()
                        ? "interrupted; nothing is left running"
                        : errors.toString(StandardCharsets.UTF_8)
                                .strip()
                                .replaceFirst("^up: ", ""));
    }

    /** Stops the cluster in order, if it runs. */
    public void stop() {
        UpProcess.stop(dir);
    }

    /** Ends the cluster at once, if it runs. */
    public void kill() {
        UpProcess.kill(dir);
    }

    /**
     * Lets the cluster's process check the goals, and record a success.
     *
     * @throws UserException if it can't be asked
     */
    public List<Verdict> check(Language language) {
        List<ChallengeProbe.Goal> goals = ControlClient.of(dir, invocation, "challenge").goals();
        if (goals.isEmpty()) {
            throw new UserException(
                    "the challenge on " + dir + " is just starting or stopping; try again");
        }
        return goals.stream()
                .map(goal ->
                        new Verdict(
                                goal.met(), in(language, goal.text()), in(language, goal.reason())))
                .toList();
    }

    private static String in(Language language, ChallengeProbe.Words words) {
        return new Text(words.english(), words.chinese()).in(language);
    }
}
