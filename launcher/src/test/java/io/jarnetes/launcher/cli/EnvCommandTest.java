package io.jarnetes.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.launcher.Commands;
import io.jarnetes.os.UserShell;
import io.jarnetes.text.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The variables in each shell's quoting. */
class EnvCommandTest {

    private static final Path DIR = Path.of("data");

    private static String env(String value, UserShell shell) {
        return EnvCommand.translated("export A=" + Shell.quoted(value) + "\n", DIR, shell);
    }

    @Test
    void pathsStayText() {
        String path = "C:\\it's 5%a% $b";
        assertThat(env(path, UserShell.SH)).isEqualTo("export A='C:\\it'\\''s 5%a% $b'\n");
        assertThat(env(path, UserShell.FISH)).isEqualTo("set -gx A 'C:\\\\it\\'s 5%a% $b'\n");
        assertThat(env(path, UserShell.POWERSHELL)).isEqualTo("$env:A = 'C:\\it''s 5%a% $b'\n");
        assertThat(env(path, UserShell.CMD)).isEqualTo("set \"A=C:\\it's 5%%a%% $b\"\r\n");
        assertThat(env("a\nexport B=c", UserShell.FISH)).isEqualTo("set -gx A 'a\nexport B=c'\n");
    }

    @Test
    void otherLettersDoNotDependOnTheCodePage() {
        assertThat(env("лаб/’", UserShell.POWERSHELL))
                .isEqualTo(
                        "$env:A = '' + [char]0x43b + [char]0x430 + [char]0x431 + '/' + [char]0x2019 + ''\n");
        assertThat(env("лаб", UserShell.CMD))
                .containsSubsequence("chcp 65001", "set \"A=лаб\"\r\n", "chcp %JARNETES_CP%");
    }

    @Test
    void aLabsPathsLeadIntoTheDirectory() {
        String text = "JARNETES_DATA=$(pwd)\nexport A=\"$JARNETES_DATA/pki/a\"\nexport B=3\n";
        assertThat(EnvCommand.translated(text, DIR, UserShell.POWERSHELL))
                .isEqualTo("$env:A = '" + DIR.resolve("pki/a") + "'\n$env:B = '3'\n");
    }

    @Test
    void wordsOfHintsStayText() {
        assertThat(new ShellSyntax(UserShell.CMD).quoted("a %b%")).isEqualTo("\"a \"^%\"b\"^%\"\"");
        assertThat(new ShellSyntax(UserShell.CMD).quoted("a\"&b")).isEqualTo("\"a\"\"&b\"");
        ShellSyntax powerShell = new ShellSyntax(UserShell.POWERSHELL);
        assertThat(powerShell.quoted("Bob’s $a")).isEqualTo("'Bob’’s $a'");
        assertThat(powerShell.quoted("C:\\lab\\data")).isEqualTo("C:\\lab\\data");
    }

    @Test
    void anUnknownShellIsRefused() {
        assertThatThrownBy(() -> Commands.run(new EnvCommand(), "--shell", "tcsh"))
                .hasMessage("--shell tcsh: must be sh, fish, powershell or cmd");
    }
}
