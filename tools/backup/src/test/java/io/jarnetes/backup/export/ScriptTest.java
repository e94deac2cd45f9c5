package io.jarnetes.backup.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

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
