package io.jarnetes.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.launcher.Commands;
import io.jarnetes.text.Shell;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The completion scripts; bash runs its own. */
class CompletionCommandTest {

    private static String script(String shell) throws Exception {
        return Commands.run(new CompletionCommand(), Map.of("JARNETES_COMMAND", "hack/run"), shell)
                .output();
    }

    /** The completions that bash offers for a command line whose last word is incomplete. */
    private static List<String> offered(String script, String... words) throws Exception {
        String call =
                "%nCOMP_WORDS=(%s) COMP_CWORD=%d; _jarnetes; printf '%%s\\n' \"${COMPREPLY[@]}\""
                        .formatted(Shell.line(List.of(words)), words.length - 1);
        Process bash =
                new ProcessBuilder("bash", "--norc", "-c", script + call)
                        .redirectErrorStream(true)
                        .start();
        String output = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(bash.waitFor()).as(output).isZero();
        return output.lines().filter(line -> !line.isEmpty()).toList();
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void bashCompletesCommandsAndTheirFlags() throws Exception {
        String script = script("bash");
        assertThat(script).contains("_jarnetes jarnetes hack/run\n");
        assertThat(offered(script, "hack/run", "st")).containsExactly("status", "stop");
        assertThat(offered(script, "hack/run", "up", "--no")).containsExactly("--nodes");
        assertThat(offered(script, "hack/run", "pki", "i")).containsExactly("init", "inspect");
        assertThat(offered(script, "hack/run", "snapshot", "--data-dir", "")).isEmpty();
        assertThat(offered(script, "hack/run", "pki", "init", "--ou")).containsExactly("--out");
    }

    @Test
    void theOtherShells() throws Exception {
        assertThat(script("zsh"))
                .startsWith("#compdef jarnetes\n")
                .contains(
                        "'jarnetes up') commands=() flags=('--",
                        "compdef _jarnetes jarnetes hack/run;");
        assertThat(script("fish"))
                .contains(
                        "complete -c jarnetes -c run -n '__jarnetes_at \"jarnetes\"' -f -a status",
                        "'__jarnetes_at \"jarnetes up\"' -l members -r -d");
        assertThatThrownBy(() -> script("tcsh"))
                .hasMessage("no completion for \"tcsh\"; choose bash, zsh or fish");
    }
}
