package io.jarnetes.cluster.components;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jarnetes.base.Invocation;
import io.jarnetes.etcd.ctl.etcdctl.EtcdctlProgram;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SubprogramTest {

    private final ByteArrayOutputStream shown = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(shown, true, UTF_8);
    private final Invocation caller =
            new Invocation(List.of(), Map.of(), out, out, new CompletableFuture<>());

    /** Every flag of these tests fails before a connection is made. */
    private void etcdctl(String flag) {
        Subprogram.run(
                new EtcdctlProgram(InputStream.nullInputStream())::run,
                caller,
                List.of("get", "a", "--endpoints=https://127.0.0.1:0", flag));
    }

    @Test
    void wordsInAnErrorAreNotTakenForAWarning() {
        assertThatThrownBy(() -> etcdctl("--a\nWarning: b"))
                .hasMessage("unknown flag: --a\nWarning: b");
        assertThat(shown.size()).isZero();
    }

    @Test
    void onlyAMissingFileIsTakenForKubeadms(@TempDir Path dir) throws IOException {
        assumeTrue(Files.notExists(Path.of("/etc/kubernetes/pki/etcd")));
        Path file = Files.createDirectories(dir.resolve("etc/kubernetes/pki/etcd")).resolve("ca");
        assertThatThrownBy(() -> etcdctl("--cacert=" + file)).hasMessageContaining("kubeadm's");
        assertThatThrownBy(() -> etcdctl("--cert=" + file)).hasMessageContaining("kubeadm's");
        Files.writeString(file, "garbage");
        assertThatThrownBy(() -> etcdctl("--cacert=" + file))
                .hasMessageContaining("no certificate")
                .hasMessageNotContaining("kubeadm's");
    }
}
