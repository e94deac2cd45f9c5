package io.jarnetes.tests.kubernetes.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.challenges.Catalog;
import io.jarnetes.challenges.Example;
import io.jarnetes.tests.support.CaseTest;
import io.jarnetes.tests.support.Cases;
import io.jarnetes.tests.support.JavaCommand;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.text.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@code challenge test} on the built-in challenges, and on some that it must reject. */
@Tag("labs")
class ChallengeTrialTest {

    @TempDir Path home;

    record Flaw(String name, String file, String old, String replacement, String printed) {}

    static Stream<Named<String>> builtIn() {
        return Cases.of(Catalog.names().stream().map(name -> Named.of(name, name)));
    }

    @CaseTest
    @MethodSource("builtIn")
    void onlyTheSolutionPasses(String name) throws IOException {
        Tools.Result result = test("%s " + name);
        assertThat(result.status()).as(result.output()).isZero();
        assertThat(result.output())
                .containsSubsequence(
                        "shell commands",
                        "at the start",
                        "after a restart",
                        "after the solution",
                        "wrong.md:");
    }

    static Stream<Named<Flaw>> flaws() {
        Stream<Flaw> flaws =
                Stream.of(
                        new Flaw(
                                "no fault",
                                "sign.yaml",
                                "closed",
                                "open",
                                "FAIL  the check fails at the start.*challenge.yaml:4: all goals are met"),
                        new Flaw(
                                "useless solution",
                                "solution.md",
                                "open",
                                "ajar",
                                "FAIL  the check passes.*solution.md:2: the commands succeeded.*Not met: The shop is open.*sign patched"),
                        new Flaw(
                                "failing solution",
                                "solution.md",
                                "configmap sign",
                                "configmap sing",
                                "FAIL  the check passes.*solution.md:2: .*status 1.*Not met: .*NotFound"),
                        new Flaw(
                                "wrong repair that works",
                                "wrong.md",
                                "sign",
                                "sign; kubectl create configmap sign --from-literal=state=open",
                                "FAIL .*wrong.md:1: all goals are met"),
                        new Flaw(
                                "failing wrong repair",
                                "wrong.md",
                                "sign",
                                "sing",
                                "FAIL .*wrong.md:1: .*status 1"),
                        new Flaw(
                                "interrupted",
                                "solution.md",
                                "kubectl",
                                "kill $PPID; sleep 1000 #",
                                "the test was interrupted"));
        return Cases.of(flaws.map(flaw -> Named.of(flaw.name(), flaw)));
    }

    @CaseTest
    @MethodSource("flaws")
    void aFlawedChallengeFails(Flaw flaw) throws IOException {
        Example example = new Example().replace(flaw.file(), flaw.old(), flaw.replacement());
        example.files().remove("zh-TW/solution.md");
        Path folder = example.write(home.resolve("my shop"));
        String wait = flaw.file().equals("solution.md") ? " --wait=0s" : "";
        Tools.Result result = test("cd " + Shell.quoted(folder.toString()) + " && %s ." + wait);
        assertThat(result.output()).containsPattern("(?s)" + flaw.printed());
        assertThat(result.status()).isEqualTo(1);
    }

    @Test
    void aMissingKubectlIsNamed() throws IOException {
        Path programs = Files.createDirectory(home.resolve("bin"));
        Files.createSymbolicLink(programs.resolve("sh"), Path.of("/bin/sh"));
        String line = "PATH=" + Shell.quoted(programs.toString()) + " %s first-day";
        assertThat(test(line).output()).contains("needs kubectl, which is not on the PATH");
    }

    /** Runs a line in which {@code %s} is the command, and checks that it leaves nothing behind. */
    private Tools.Result test(String line) throws IOException {
        Path temporary = Files.createTempDirectory(home, "tmp ");
        List<String> command =
                new ArrayList<>(JavaCommand.ofJar(List.of("-Djava.io.tmpdir=" + temporary)));
        command.addAll(List.of("challenge", "test"));
        String typed = command.stream().map(Shell::quoted).collect(Collectors.joining(" "));
        Tools.Result result =
                Tools.ofEnv(Tools.PATIENT_ETCDCTL).patient().run(line.replace("%s", typed));
        assertThat(temporary)
                .as(result.output())
                .isDirectoryNotContaining("glob:**/jarnetes-challenge-*");
        assertThat(
                        ProcessHandle.allProcesses()
                                .flatMap(each -> each.info().commandLine().stream())
                                .filter(each -> each.contains(temporary.toString())))
                .isEmpty();
        return result;
    }
}
