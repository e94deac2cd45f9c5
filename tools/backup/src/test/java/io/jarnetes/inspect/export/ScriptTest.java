package io.jarnetes.inspect.export;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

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
}
