package io.jarnetes.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.FreePorts;
import io.jarnetes.challenges.Attempt;
import io.jarnetes.challenges.Example;
import io.jarnetes.challenges.Summary;
import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.challenges.files.ChallengePolicy;
import io.jarnetes.challenges.files.CurrentChallenge;
import io.jarnetes.challenges.format.Folder;
import io.jarnetes.challenges.running.ChallengeOptions;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.Ports;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.launcher.Commands;
import io.jarnetes.os.UserShell;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What the commands do while no cluster runs. */
class ChallengeCommandTest {

    private static final Map<String, String> FILES =
            Map.of(
                    "challenge.yaml",
                    """
                    topic: etcd
                    level: 2
                    setup: [{put: {key: /a, value: b}}]
                    goals: [{text: It is gone., checks: [{key: {name: /a, absent: true}}]}]
                    """,
                    "task.md",
                    "# A title\n\nA story.\n",
                    "hints.md",
                    "## 1\n\nFirst.\n\n## 2\n\nSecond.\n\n## 3\n\nThird.\n",
                    "solution.md",
                    "The cause.\n\n```sh\njarnetes etcdctl del /a\n```\n");

    @TempDir Path home;
    private final Map<String, String> env = new HashMap<>(Map.of("LANG", "C"));

    @BeforeEach
    void chooseTheFolder() {
        env.put("JARNETES_CHALLENGES_DIR", home.resolve("jarnetes-challenges").toString());
    }

    private Commands.Result run(String... words) throws Exception {
        return Commands.run(new ChallengeCommand(), env, words);
    }

    /** A stopped challenge whose teacher's folder is gone. */
    private Path started(String name) throws IOException {
        Path dir = home.resolve("jarnetes-challenges", name);
        Folder folder = Example.folder(name, FILES);
        Attempt.begin(dir, Summary.read(folder), home.resolve(name).toString());
        Files.write(ChallengeFiles.definition(dir), folder.zip());
        ChallengeFiles.markBuilt(dir);
        return dir;
    }

    private String teachersFolder(String name) throws IOException {
        Path folder = Files.createDirectories(home.resolve(name));
        for (var file : FILES.entrySet()) {
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
        return folder.toString();
    }

    private void connect(Path dir) {
        env.put(DataDirectory.VARIABLE, dir.toString());
        env.put("KUBECONFIG", dir.resolve("pki/admin.kubeconfig").toString());
        env.put("ETCDCTL_CACERT", dir.resolve("pki/etcd/ca.crt").toString());
    }

    @Test
    void helpWarnsAShellThatPointsToAnotherCluster() throws Exception {
        Path dir = started("mine");
        for (String name : List.of(DataDirectory.VARIABLE, "KUBECONFIG", "ETCDCTL_CACERT")) {
            connect(dir);
            env.put(name, dir + "-production");
            assertThat(run("hint").output()).contains("ANOTHER cluster");
            assertThat(run("solution").output()).containsSubsequence("ANOTHER cluster", "del /a");
            assertThat(run("solution", "--commands").output())
                    .startsWith(". ")
                    .containsSubsequence("jarnetes.env", " || exit\n", "del /a");
        }
    }

    @Test
    void hintsComeOneByOneAndThenAllAgain() throws Exception {
        Path dir = started("mine");
        connect(dir);
        assertThat(run("hint").output()).isEqualTo("mine: A title\n\nHint 1 of 3:\nFirst.\n");
        // The console's button does this.
        Attempt.current(dir).orElseThrow().recordHints(2);
        assertThat(run("hint", "mine", "--lang=zh-TW").output())
                .contains("提示 3", "Third.")
                .doesNotContain("Second.");
        assertThat(run("hint").output()).containsSubsequence("First.", "Second.", "Third.");
    }

    @Test
    void theListShowsTheHelpThatWasTaken() throws Exception {
        Path dir = started("mine");
        run("hint");
        connect(dir);
        env.put(CommandName.VARIABLE, "/opt/run");
        assertThat(run("solution").output()).endsWith("The cause.\n\n  /opt/run etcdctl del /a\n");
        assertThat(run("solution", "--commands").output()).isEqualTo("jarnetes etcdctl del /a\n");
        assertThat(run("list").output())
                .containsPattern("mine +etcd +2 +started +1\\+solution +A title");
        assertThat(run("list", "-o", "name").output())
                .startsWith("first-day\n")
                .endsWith("\nmine\n");
        Attempt.current(dir).orElseThrow().recordSolved();
        run("hint");
        assertThat(run("hint").output()).contains("Third.");
        env.remove("JARNETES_CHALLENGES_DIR");
        assertThat(run("list", "-o", "json", "--data-dir=" + dir).output())
                .containsSubsequence("\"new\"", "\"mine\"", "\"solved\"", "\"hintsUsed\" : 1");
    }

    @Test
    void theListHasTheTimesOfTheFirstStartAndSuccess() throws Exception {
        Path dir = started("mine");
        Path steps =
                ChallengeFiles.progress(dir)
                        .resolve(
                                Files.readString(
                                        ChallengeFiles.progress(dir).resolve("current.txt")));
        // An earlier release recorded only the last start, and left the file of a success empty.
        Path about = steps.resolve("about.properties");
        Files.writeString(
                about,
                Files.readString(about).replaceAll("(?m)^(first-)?started=.*", "")
                        + "started=1500\n");
        Files.setLastModifiedTime(
                Files.createFile(steps.resolve("solved")), FileTime.fromMillis(61_000));
        started("mine");
        Attempt.current(dir).orElseThrow().recordSolved();

        assertThat(run("list", "-o", "json").output())
                .containsOnlyOnce("startedAt")
                .contains(
                        "\"startedAt\" : \"1970-01-01T00:00:01Z\"",
                        "\"solvedAt\" : \"1970-01-01T00:01:01Z\"");
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void theLinkToTheCurrentChallengeIsNoChallengeOfItsOwn() throws Exception {
        Path dir = started("mine");
        CurrentChallenge current = new CurrentChallenge(dir.resolveSibling(""));
        current.moveTo(started("earlier"), (_, _) -> {});
        current.moveTo(dir, (_, _) -> {});
        connect(current.link());

        assertThat(run("hint", "mine").output()).doesNotContain("ANOTHER");
        assertThat(run("hint", "earlier").output()).contains("ANOTHER", "challenge start earlier");
        assertThat(run("list", "-o", "json").output()).doesNotContain(".current");
        assertThat(run("stop", "--data-dir=" + current.link()).output()).contains("start mine`");
        assertThat(CurrentChallenge.resolved(current.link() + "-old")).endsWith(".current-old");
        assertThat(
                        Commands.run(
                                        new EnvCommand(),
                                        "--shell=fish",
                                        "--data-dir=" + current.root())
                                .output())
                .contains(
                        "set -gx JARNETES_DATA_DIR " + current.link(),
                        "set -e -g ETCDCTL_ENDPOINTS");
    }

    @Test
    void aConnectedShellFindsItsChallengeWhileItRunsAndElseTheLastOne() throws Exception {
        Path first = started("first");
        Instant then = Attempt.current(first).orElseThrow().started();
        Eventually.until(
                "the clock has moved", () -> System.currentTimeMillis() > then.toEpochMilli());
        started("second");
        env.remove("JARNETES_CHALLENGES_DIR");
        env.put(DataDirectory.VARIABLE, first.toString());
        assertThat(run("hint").output()).startsWith("second:");
        try (DataDirectory _ =
                DataDirectory.open(first.resolveSibling("second"), new ChallengePolicy(first))) {
            assertThat(run("solution").output()).startsWith("second:");
            assertAsksForAName("reset");
            try (DataDirectory _ = DataDirectory.open(first, new ChallengePolicy(first))) {
                assertAsksForAName("solution");
                assertAsksForAName("reset");
            }
        }
        try (DataDirectory _ = DataDirectory.open(first, new ChallengePolicy(first))) {
            assertThat(run("hint").output()).startsWith("first:");
            assertThat(run("stop", "second").output())
                    .startsWith("second isn't running")
                    .contains("first is still running");
        }
    }

    private void assertAsksForAName(String verb) {
        assertThatThrownBy(() -> run(verb))
                .hasMessageContainingAll(verb + " first", verb + " second");
    }

    @Test
    void aTeacherReadsSolutionsWithoutStarting() throws Exception {
        assertThat(run("solution", "first-day").output())
                .contains("hasn't been started", "kubectl patch");
        assertThat(run("solution", teachersFolder("mine"), "--commands").output())
                .endsWith("exit 1; }\njarnetes etcdctl del /a\n");
        assertThat(home.resolve("jarnetes-challenges")).doesNotExist();
    }

    @Test
    void theListSaysWhereNothingWasBuilt() throws Exception {
        Commands.Result result = run("list", "--data-dir=" + home.resolve("typo"));
        assertThat(result.output()).contains("typo holds no challenge", "first-day");
        assertThat(result.status()).isZero();
        ChallengeFiles.removeCluster(started("mine"));
        assertThat(run("list").output()).containsPattern("mine +etcd +2 +new");
    }

    @Test
    void aResetDoesNotChooseAmongStoppedChallenges() throws Exception {
        started("first");
        started("second");
        assertAsksForAName("reset");
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void aCopiedDirectoryMustBeNamedButAMovedOneNeedNot() throws Exception {
        Path moved = Files.move(started("mine"), home.resolve("moved"));
        assertThat(Attempt.current(moved).orElseThrow().isCopy()).isFalse();
        Path copy = Files.createDirectory(home.resolve("jarnetes-challenges/copy"));
        Files.move(ChallengeFiles.folder(moved), ChallengeFiles.folder(copy));
        assertThatThrownBy(() -> run("start", teachersFolder("mine")))
                .hasMessageContainingAll("copied from elsewhere", "start --data-dir");
        env.put("JARNETES_CHALLENGES_DIR", home.resolve("mine/inner").toString());
        assertThatThrownBy(() -> run("start", teachersFolder("mine")))
                .hasMessageContaining("inside the challenge's folder");
    }

    @Test
    void aResetSparesAClusterThatRunsInside() throws Exception {
        try (DataDirectory _ = DataDirectory.open(started("mine").resolve("files/scratch"))) {
            assertThatThrownBy(() -> run("reset"))
                    .hasMessageContainingAll("would delete", "scratch");
        }
    }

    @Test
    void aCheckThatCannotBeMadeExitsWithTwo() throws Exception {
        assertCannotCheck("no challenge has been started", "check");
        Path dir = started("mine");
        assertCannotCheck("isn't running; continue it with", "check");
        assertCannotCheck("first-day hasn't been started", "check", "first-day");
        assertCannotCheck("holds the challenge mine", "check", "other", "--data-dir=" + dir);
        assertCannotCheck("unknown flag", "check", "--what");
        assertCannotCheck("no use for --commands", "check", "--commands");
        assertCannotCheck("must be a duration", "--wait=soon", "check");
        assertCannotCheck("must be one of text, json", "check", "-o", "name");
        assertCannotCheck("must be en or zh-TW", "check", "--lang=fr");
    }

    private void assertCannotCheck(String message, String... words) throws Exception {
        Commands.Result result = run(words);
        assertThat(result.output()).contains(message);
        assertThat(result.status()).isEqualTo(2);
    }

    @Test
    void otherFoldersAndClustersAreLeftAlone() throws Exception {
        String folder = teachersFolder("new");
        for (String name : List.of("jarnetes.properties", "logs/mine.txt", "challenge/task.md")) {
            Path dir = Files.createTempDirectory(home, "other");
            Files.createDirectories(dir.resolve(name).resolveSibling(""));
            Path file = Files.writeString(dir.resolve(name), "kept");
            env.put(DataDirectory.VARIABLE, dir.toString());
            for (String verb : List.of("start", "reset")) {
                assertThatThrownBy(() -> run(verb, folder, "--data-dir=" + dir))
                        .hasMessageEndingWith("choose another --data-dir");
            }
            assertThatThrownBy(() -> run("stop", "--data-dir=" + dir))
                    .hasMessageEndingWith("holds no challenge");
            assertThatThrownBy(() -> run("reset")).hasMessageStartingWith("no challenge");
            assertThat(file).hasContent("kept");
            assertThat(dir.toFile().list()).hasSize(1);
        }
    }

    @Test
    void oneTakenPortRulesOutAllOfTheLastStart() throws Exception {
        Path dir = started("mine");
        try (ServerSocket taken = FreePorts.hold()) {
            Files.writeString(
                    dir.resolve("jarnetes.properties"),
                    "apiserver-port=%s\nscheduler-port=12345".formatted(taken.getLocalPort()));
            ClusterSpec options =
                    ChallengeOptions.prepare(ClusterSpec.ephemeral(dir), new OwnFlags().all());
            assertThat(List.of(options.apiserverPort(), options.schedulerPort())).containsOnly(0);
        }
    }

    @Test
    void aStudentsWorkSurvivesMistakes() throws Exception {
        Path dir = started("mine");
        assertThatThrownBy(() -> run("start", teachersFolder("new"), "--data-dir=" + dir))
                .hasMessageContainingAll("holds another challenge", "`jarnetes challenge reset ");
        assertThatThrownBy(() ->
                        run(
                                "reset",
                                teachersFolder("jarnetes-challenges/mine/in"),
                                "--data-dir=" + dir))
                .hasMessageContaining("is inside the data directory");
        Path namesake = Path.of(teachersFolder("other/mine"));
        Files.writeString(namesake.resolve("task.md"), "# Another title\n\nA story.\n");
        assertThatThrownBy(() -> run("reset", namesake.toString()))
                .hasMessageContaining("holds another challenge");
        assertThatThrownBy(() -> run("reset", "")).hasMessageContaining("has no use for");
        Files.writeString(Path.of(teachersFolder("mine"), "challenge.yaml"), "level: [");
        assertThatThrownBy(() -> run("reset")).hasMessageContaining("challenge.yaml:1");
        assertThatThrownBy(() -> Commands.run(new UpCommand(), "--temporary", "--data-dir=" + dir))
                .hasMessageContaining("holds a challenge");
        assertThat(ChallengeFiles.isBuilt(dir)).isTrue();
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void removingTheClusterKeepsProgressAndPortsAndFollowsNoLink() throws Exception {
        Path dir = started("mine");
        Attempt.current(dir).orElseThrow().recordSolved();
        Path outside = Path.of(teachersFolder("outside"));
        Files.createSymbolicLink(dir.resolve("logs"), outside);
        Files.createSymbolicLink(
                Files.createDirectory(dir.resolve("pki")).resolve("etcd"), outside);
        try (DataDirectory directory = DataDirectory.open(dir, ChallengePolicy.orUsual(dir))) {
            directory.remember(
                    ClusterSpec.usual(dir),
                    Ports.plan(
                            ClusterSpec.usual(dir).with(draft -> draft.apiserverPort = 12345),
                            Ports.NONE),
                    null);
        }

        Path programs = Files.createDirectory(ChallengeFiles.programs(dir));
        Files.createFile(programs.resolve("kubectl"));
        Files.createFile(programs.resolve("jarnetes.cmd"));

        ChallengeFiles.removeCluster(dir);

        assertThat(programs.toFile().list()).containsOnly("jarnetes.cmd");

        assertThat(dir.toFile().list()).containsOnly("challenge", "jarnetes.lock");
        assertThat(outside.toFile().list()).hasSize(FILES.size());
        assertThat(ChallengeFiles.isBuilt(dir)).isFalse();
        assertThat(ChallengeFiles.lastStart(dir).map(ClusterSpec::apiserverPort)).contains(12345);
        assertThat(Attempt.current(dir).map(Attempt::isSolved)).contains(true);
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void everyShellGetsTheLaunchers() throws Exception {
        Path dir = started("mine");
        assertThat(EnvCommand.translated("", dir, UserShell.FISH))
                .endsWith("set -gx PATH $JARNETES_DATA_DIR/challenge/bin $PATH\n");
        assertThat(EnvCommand.translated("", dir, UserShell.POWERSHELL))
                .contains("$env:PATH = \"$env:JARNETES_DATA_DIR/challenge/bin\" + ");
        assertThat(EnvCommand.translated("", dir, UserShell.CMD))
                .contains("set \"ETCDCTL_USER=\"\r\n", "set \"PATH=%JARNETES_DATA_DIR%\\challenge")
                .endsWith("bin;%PATH%\"\r\n");
    }
}
