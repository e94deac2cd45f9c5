package io.jarnetes.etcd.ctl.exchange;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the completion scripts in bash. */
class CompletionTest {
    @TempDir Path folder;

    private static String etcdctl(String shell) {
        Ctl.Running running = new Ctl.Ours("3.6").start(List.of("completion", shell), Map.of(), "");
        assertThat(running.await()).as(running.err()).isZero();
        return running.out();
    }

    /** The words that bash offers after these. */
    private String offered(String script, String program, String... words)
            throws IOException, InterruptedException {
        Path file = Files.writeString(folder.resolve("completion"), script);
        String line =
                "source %s; COMP_WORDS=(%s '%s'); COMP_CWORD=%d; _%s; echo \"${COMPREPLY[@]}\""
                        .formatted(file, program, String.join("' '", words), words.length, program);
        Process bash =
                new ProcessBuilder("bash", "--norc", "-c", line).redirectErrorStream(true).start();
        String said = new String(bash.getInputStream().readAllBytes(), UTF_8);
        assertThat(bash.waitFor()).as(said).isZero();
        return said.strip();
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void completesCommandsFlagsAndValues() throws Exception {
        String script = etcdctl("bash");
        assertThat(offered(script, "etcdctl", "lea")).isEqualTo("lease");
        assertThat(offered(script, "etcdctl", "--endpoints", "x", "lease", ""))
                .isEqualTo("grant keep-alive list revoke timetolive");
        assertThat(offered(script, "etcdctl", "get", "--print")).isEqualTo("--print-value-only");
        assertThat(offered(script, "etcdctl", "get", "--order", "")).isEqualTo("ASCEND DESCEND");
        assertThat(offered(script, "etcdctl", "-w", "j")).isEqualTo("json");
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void completesEtcdutl() throws Exception {
        String script = Tool.ours("completion", "bash").ok().out();
        assertThat(offered(script, "etcdutl", "snapshot", "")).isEqualTo("restore status");
        assertThat(offered(script, "etcdutl", "defrag", "--da")).isEqualTo("--data-dir");
    }

    @Test
    void printsScriptsForOtherShells() {
        assertThat(etcdctl("zsh")).startsWith("#compdef etcdctl\n");
        assertThat(etcdctl("fish")).contains("complete -c etcdctl -n '__etcdctl_at \"etcdctl\"'");
        assertThat(Tool.ours("completion", "csh").err())
                .startsWith("Error: invalid argument \"csh\" for \"etcdutl completion\"");
    }
}
