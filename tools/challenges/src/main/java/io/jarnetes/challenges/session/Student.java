package io.jarnetes.challenges.session;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.base.output.Terminal;
import io.jarnetes.challenges.Attempt;
import io.jarnetes.challenges.Catalog;
import io.jarnetes.challenges.Challenge;
import io.jarnetes.challenges.files.ChallengeContainer;
import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.challenges.files.CurrentChallenge;
import io.jarnetes.challenges.files.Launchers;
import io.jarnetes.challenges.format.Text;
import io.jarnetes.challenges.goals.Verdict;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.up.ReadyText;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.os.UserShell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A student's commands, and what they print. Each takes a challenge's name or folder, or an empty
 * word for the current one.
 */
public record Student(
        Attempts attempts, Screen screen, Invocation invocation, Launchers launchers) {

    /**
     * @param anew whether this is a reset
     */
    public void start(String word, boolean ephemeral, boolean anew) {
        Attempt before = word.isEmpty() ? attempts.require(word) : attempts.find(word).orElse(null);
        if (anew && word.isEmpty()) {
            requireNoDoubt("reset", true);
        }
        Original original = original(word, before, anew);
        Path dir = before == null ? attempts.newDir(original.folder().name()) : before.dir();
        requireUsable(dir, original);
        boolean continues = !anew && ChallengeFiles.isBuilt(dir);
        if (Terminal.isInteractive(invocation)) {
            screen.say("Starting %s ...\n", "正在啟動 %s……\n", original.folder().name());
        }
        new Session(dir, invocation).open(original, ephemeral, anew, () -> takeOver(dir));
        CurrentChallenge.at(dir).ifPresent(this::writeSharedScript);
        Attempt attempt = Attempt.current(dir).orElseThrow();
        printTask(attempt);
        if (continues) {
            printContinued(attempt, original);
        }
        printOthers(attempt);
        attempts.aroundHere()
                .filter(other -> !other.dir().equals(dir))
                .ifPresent(other ->
                        screen.say(
                                "Your current folder still belongs to %s. `cd %s` takes you to this challenge's files.",
                                "你目前所在的資料夾仍屬於 %s。可用 `cd %s` 前往這個挑戰的檔案。",
                                other.name(),
                                ShellSyntax.current().quoted(dir)));
    }

    /** A command that can't be taken back doesn't guess its challenge. */
    private void requireNoDoubt(String verb, boolean withStopped) {
        Attempt found = attempts.require("");
        List<Attempt> others = attempts.alternativesTo(found, withStopped);
        if (!others.isEmpty()) {
            throw new UserException(
                    "name the challenge that you mean:"
                            + Stream.concat(Stream.of(found), others.stream())
                                    .map(each -> "\n  " + command(verb, each))
                                    .collect(Collectors.joining()));
        }
    }

    private void requireUsable(Path dir, Original original) {
        // A data directory that came with a download could have any flags and programs.
        if (!attempts.isChosen(dir)) {
            original.requireNotAround(dir);
            if (Attempt.current(dir).filter(Attempt::isCopy).isPresent()) {
                throw new UserException(
                        "%s was copied from elsewhere. If it is your own work, continue with `jarnetes challenge start --data-dir %s`; otherwise move it aside"
                                .formatted(dir, ShellSyntax.current().quoted(dir)));
            }
        }
        // Replace a different challenge only if the user passed --data-dir.
        if (!attempts.hasGivenDir() && ChallengeFiles.isChallenge(dir)) {
            original.requireHeldBy(dir);
        }
    }

    private void printOthers(Attempt attempt) {
        for (Attempt other : attempts.runningBeside(attempt.dir())) {
            screen.say(
                    "%s is still running; `%s` stops it.",
                    "%s 仍在執行；可用 `%s` 停止。", other.name(), command("stop", other));
        }
    }

    /**
     * Makes this challenge the current one. If the previous one still runs, it is stopped for a
     * shell that follows the link. It is also stopped under Docker, where only one challenge has
     * ports. Otherwise it keeps running and stays current, so that scripts can run several
     * challenges.
     */
    private void takeOver(Path dir) {
        CurrentChallenge shared = attempts.shared();
        Optional<Path> previous = shared.dir();
        boolean inLab = ChallengeContainer.of(invocation.env()).isPresent();
        boolean free = shared.root().equals(dir.getParent());
        for (Attempt other : attempts.runningBeside(dir)) {
            boolean isCurrent = previous.equals(Optional.of(other.dir()));
            if (inLab || (isCurrent && attempts.followsTo(dir))) {
                stop(other);
            } else if (isCurrent) {
                free = false;
            }
        }
        try {
            if (free) {
                shared.moveTo(dir, launchers);
            }
        } catch (IOException e) {
            printNotFollowing(e);
        }
    }

    private void printNotFollowing(IOException cause) {
        screen.say(
                "A shell can't follow you from one challenge to the next here: %s",
                "在這裡，shell 無法跟著你切換挑戰：%s", Sentence.of(cause));
    }

    private void writeSharedScript(CurrentChallenge shared) {
        try {
            shared.writeScript();
        } catch (IOException e) {
            printNotFollowing(e);
        }
    }

    private static Original original(String word, @Nullable Attempt before, boolean anew) {
        if (before == null
                || (!word.isEmpty()
                        && Original.isFolder(word)
                        && !Catalog.names().contains(word))) {
            return Original.named(word);
        }
        return anew || !ChallengeFiles.isBuilt(before.dir())
                ? Original.latest(before)
                : Original.stored(before);
    }

    private void printTask(Attempt attempt) {
        Challenge challenge = Challenge.stored(attempt.dir());
        screen.title(attempt);
        screen.markdown(challenge.task());
        screen.say("\nGoals:", "\n目標：");
        challenge.goals().texts().forEach(goal -> screen.line("  - " + goal.in(screen.language())));
        if (isFollowed(attempt)) {
            screen.say(
                    "\nThis shell is connected. In another one, type:",
                    "\n這個 shell 已連接。在其他 shell 請輸入：");
        } else {
            screen.say("\nConnect your shell:", "\n連接你的 shell：");
        }
        screen.line("\n  " + connectLine(attempt) + "\n");
        screen.say(
                "Then `%s` checks the goals, and `%s` helps.",
                "之後可用 `%s` 檢查目標，用 `%s` 取得提示。",
                screen.command("check", List.of()),
                screen.command("hint", List.of()));
        ReadyText.consoleLine(attempt.dir(), Terminal.isInteractive(invocation))
                .lines()
                .forEach(screen::line);
    }

    private void printContinued(Attempt attempt, Original original) {
        screen.say(
                "The cluster is as you left it; `%s` starts over.",
                "叢集保持你離開時的狀態；可用 `%s` 重新開始。", command("reset", attempt));
        if (original.differsFrom(attempt)) {
            screen.say(
                    "The challenge's folder has changed; only a reset reads it again.",
                    "挑戰的資料夾已變更；重設後才會重新讀取。");
        }
    }

    /**
     * Returns whether all goals are met.
     *
     * @param wait how long to repeat a check that fails
     */
    public boolean check(String word, Duration wait, boolean json) {
        Attempt attempt = attempts.require(word);
        List<Verdict> goals = await(attempt, wait);
        long met = goals.stream().filter(Verdict::met).count();
        boolean solved = met == goals.size();
        if (json) {
            screen.line(
                    Json.of("name", attempt.name(), "solved", solved, "goals", goals)
                            .toPrettyString());
            return solved;
        }
        screen.title(attempt);
        for (Verdict goal : goals) {
            if (goal.met()) {
                screen.say("  met      %s", "  已達成   %s", goal.text());
            } else {
                screen.say("  not met  %s", "  未達成   %s", goal.text());
                screen.line("           " + goal.reason());
            }
        }
        if (solved) {
            printSolved(attempt);
        } else {
            screen.say("\nGoals met: %d of %d.", "\n已達成 %d 個目標，共 %d 個。", met, goals.size());
        }
        return solved;
    }

    private List<Verdict> await(Attempt attempt, Duration wait) {
        long began = System.nanoTime();
        BooleanSupplier timedOut = () -> System.nanoTime() - began >= wait.toNanos();
        Session session = new Session(attempt.dir(), invocation);
        var _ = session.awaitOpen(timedOut);
        return new GoalWatch(() -> session.check(screen.language()), session::awaitRest)
                .untilPassed(timedOut);
    }

    private void printSolved(Attempt attempt) {
        screen.say(
                "\nSolved. `%s` explains the cause.",
                "\n挑戰成功。`%s` 會說明原因。", command("solution", attempt));
        attempt.next()
                .ifPresent(next -> {
                    screen.say("Next:", "下一個：");
                    if (!isFollowed(attempt)) {
                        screen.line("  " + command("stop", attempt));
                    }
                    screen.line("  " + screen.command("start", List.of(next)));
                });
    }

    public void hint(String word) {
        Attempt attempt = attempts.require(word);
        List<Text> hints = Challenge.stored(attempt.dir()).hints();
        int used = attempt.hintsShown();
        int last = Math.min(used + 1, hints.size());
        attempt.recordHints(last);
        screen.title(attempt);
        warnUnlessConnected(attempt);
        for (int number = used == hints.size() ? 1 : last; number <= last; number++) {
            screen.say("Hint %d of %d:", "提示 %d／%d：", number, hints.size());
            screen.markdown(hints.get(number - 1));
            if (last == hints.size()) {
                screen.line("");
            }
        }
        if (last == hints.size()) {
            screen.say(
                    "There are no more hints; `%s` shows the repair.",
                    "沒有更多提示了；`%s` 會顯示修復方法。", command("solution", attempt));
        }
    }

    /** The solution of a challenge that hasn't been started, for a teacher who prepares a class. */
    private void preview(Challenge challenge, boolean commands) {
        if (commands) {
            screen.line(
                    "[ -d \"${JARNETES_DATA_DIR-}/challenge/bin\" ] || { echo 'Start the challenge and connect the shell first.' >&2; exit 1; }");
            challenge.repair().forEach(script -> screen.line(script.commands().stripTrailing()));
        } else {
            screen.title(challenge.name(), challenge.summary().title());
            screen.say(
                    "This challenge hasn't been started. Don't run its commands on another cluster.\n",
                    "這個挑戰尚未啟動。請勿在別的 cluster 上執行它的指令。\n");
            screen.markdown(challenge.solution());
        }
    }

    /**
     * @param commands whether to print only the script
     */
    public void solution(String word, boolean commands) {
        if (word.isEmpty()) {
            requireNoDoubt("solution", false);
        } else if (attempts.find(word).isEmpty()) {
            preview(Challenge.read(Catalog.resolve(word)), commands);
            return;
        }
        Attempt attempt = attempts.require(word);
        Challenge challenge = Challenge.stored(attempt.dir());
        // Reading the explanation after a success isn't help.
        if (!attempt.isSolved()) {
            attempt.recordSolutionSeen();
        }
        if (commands) {
            if (!isConnected(attempt)) {
                // A script that is piped into sh runs before anybody can read a warning.
                screen.line(
                        ". "
                                + new ShellSyntax(UserShell.SH)
                                        .quoted(DataDirectory.envFile(attempt.dir()))
                                + " || exit");
            }
            challenge.repair().forEach(script -> screen.line(script.commands().stripTrailing()));
        } else {
            screen.title(attempt);
            warnUnlessConnected(attempt);
            screen.markdown(challenge.solution());
            if (challenge.repair().stream()
                    .anyMatch(script -> script.commands().contains("until "))) {
                screen.say(
                        "\nThe commands are for sh. If an `until` loop doesn't end, press Ctrl-C;\n`%s` says what is missing.",
                        "\n這些是 sh 的指令。如果 `until` 迴圈一直沒有結束，請按 Ctrl-C；\n`%s` 會說明還缺什麼。",
                        command("check", attempt));
            }
        }
    }

    /** Hints and solutions have commands that would damage a real cluster. */
    private void warnUnlessConnected(Attempt attempt) {
        if (!isConnected(attempt)) {
            boolean moves =
                    attempts.followsTo(attempt.dir())
                            && CurrentChallenge.at(attempt.dir()).isEmpty();
            String line = moves ? command("start", attempt) : connectLine(attempt);
            screen.say(
                    "Commands in this shell may change ANOTHER cluster. Connect it first:\n\n  %s\n",
                    "在這個 shell 執行的指令可能會改到「別的」cluster。請先連接：\n\n  %s\n", line);
        }
    }

    /**
     * Whether the shell reaches this challenge through the link, and so will reach the next one.
     */
    private boolean isFollowed(Attempt attempt) {
        return attempts.followsTo(attempt.dir()) && isConnected(attempt);
    }

    private boolean isConnected(Attempt attempt) {
        return Stream.of(DataDirectory.VARIABLE, "KUBECONFIG", "ETCDCTL_CACERT")
                .map(name -> CurrentChallenge.resolved(invocation.env().getOrDefault(name, "")))
                .allMatch(
                        path -> (path + File.separator).startsWith(attempt.dir() + File.separator));
    }

    private String connectLine(Attempt attempt) {
        return attempt.connectLine(CommandName.of(invocation.env()));
    }

    public void stop(String word) {
        stop(attempts.require(word));
    }

    private void stop(Attempt attempt) {
        boolean ran = attempt.runs();
        new Session(attempt.dir(), invocation).stop();
        screen.say(
                (ran ? "Stopped %s" : "%s isn't running") + "; `%s` continues it.",
                (ran ? "已停止 %s" : "%s 沒有在執行") + "；可用 `%s` 繼續。",
                attempt.name(),
                command("start", attempt));
        printOthers(attempt);
    }

    private String command(String verb, Attempt attempt) {
        return screen.command(verb, attempts.naming(attempt));
    }
}
