package io.jarnetes.backup.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ExportTest runs only the form for sh. */
class ScriptTest {
    @Test
    void theFormForCmdFindsItsPartsAndKeepsAFailure() {
        Script script = new Script(true);
        script.addIfExists("1.names", script.jsonPatch("1.names", "2.patch"));
        assertThat(script.text())
                .isEqualTo(
                        """
                        @echo off
                        setlocal
                        set status=0
                        kubectl get %* -f "%~dp0parts\\1.names" >nul 2>&1 && (\
                        kubectl patch %* -f "%~dp0parts\\1.names" --type=json \
                        --patch-file "%~dp0parts\\2.patch" || set status=1)
                        exit /b %status%
                        """
                                .replace("\n", "\r\n"));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void onlyAMissingObjectExcusesAFailedPatch() throws Exception {
        Script script = new Script(false);
        script.add(script.patchUnlessMissing("1.patch"));
        assertThat(run(script, "echo NotFound >&2; false")).endsWith("status 0");
        assertThat(run(script, "echo Forbidden >&2; false")).endsWith("status 1");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aTimeOutSkipsOnlyTheOtherWaits() throws Exception {
        Script script = new Script(false);
        script.await("true", "1.names", "delete");
        script.await("true", "2.names", "delete");
        script.addWhile("true", script.patch("3.patch"));
        assertThat(run(script, "echo $1; [ $1 != wait ]")).isEqualTo("wait\npatch\nstatus 1");
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 23, Script.MANY_JOBS - 1})
    @DisabledOnOs(OS.WINDOWS)
    void manyJobsAllRunInTheirOwnOrderAndKeepAFailure(int failing) throws Exception {
        Script script = new Script(false);
        for (int job = 0; job < Script.MANY_JOBS; job++) {
            script.add("kubectl first-" + job);
            script.add("kubectl second-" + job);
            script.endJob();
            script.endJob();
        }
        List<String> output =
                run(script, "echo $1; [ $1 != first-" + failing + " ]").lines().toList();
        assertThat(output).hasSize(2 * Script.MANY_JOBS + 1);
        assertThat(output).endsWith(failing < 0 ? "status 0" : "status 1");
        for (int job = 0; job < Script.MANY_JOBS; job++) {
            assertThat(output).containsSubsequence("first-" + job, "second-" + job);
        }
    }

    /** Opening a pipe blocks until its other end is opened, so the first two jobs must overlap. */
    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @DisabledOnOs(OS.WINDOWS)
    void manyJobsRunSideBySide(@TempDir Path folder) throws Exception {
        String pipe = "'" + folder.resolve("pipe") + "'";
        Script script = new Script(false);
        for (int job = 0; job < Script.MANY_JOBS; job++) {
            script.add(job == 0 ? "cat " + pipe : job == 1 ? "echo met > " + pipe : "true");
            script.endJob();
        }
        assertThat(new ProcessBuilder("sh", "-c", "mkfifo " + pipe).start().waitFor()).isZero();
        assertThat(run(script, "true")).isEqualTo("met\nstatus 0");
    }

    private static String run(Script script, String kubectl) throws Exception {
        Process sh =
                new ProcessBuilder("sh", "-c", "kubectl() { " + kubectl + "; }\n" + script.text())
                        .redirectErrorStream(true)
                        .start();
        return new String(sh.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                + "status "
                + sh.waitFor();
    }
}
