package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.launcher.Commands;
import io.jarnetes.launcher.cli.ConsoleCommand;
import io.jarnetes.tests.support.TestPorts;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.UpstreamPrograms;
import io.jarnetes.text.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code jarnetes console}; {@link RegistryCommandTest} runs it on a whole control plane. */
class ConsoleCommandTest {

    private static void refused(String message, String... flags) {
        assertThatThrownBy(() -> Commands.run(new ConsoleCommand(), flags))
                .hasMessageContaining(message);
    }

    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void badInputIsRefusedBeforeAnAddressIsPrinted(@TempDir Path dir) throws IOException {
        Path junk = Files.writeString(dir.resolve("junk"), "not etcd's\n".repeat(5000));
        Path empty = Files.createFile(dir.resolve("empty"));
        refused("name another etcd with --endpoints", "--data-dir=" + dir);
        refused("no such file", "--snapshot=" + dir.resolve("none"));
        refused("junk is not", "--snapshot=" + junk);
        refused("is empty", "--snapshot=" + empty);
        assertThat(empty).isEmptyFile();
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            String etcd = "--endpoints=127.0.0.1:" + taken.getLocalPort();
            refused("can't be used with --snapshot", etcd, "--snapshot=" + junk);
            refused("none.crt", etcd, "--cacert=" + dir.resolve("none.crt"));
            refused("--token-file: the console's token must have", etcd, "--token-file=" + junk);
            refused("address already in use", etcd, "--port=" + taken.getLocalPort());
        }
    }

    @Test
    @Tag("kubernetes")
    void upstreamsEtcdWithUsersAndItsSnapshot(@TempDir Path dir) throws Exception {
        List<Integer> ports = TestPorts.take(2);
        String url = "http://127.0.0.1:" + ports.get(0);
        Path programs = UpstreamPrograms.path("etcd-3.5.30/usr/bin");
        String etcdctl =
                Shell.line(
                                List.of(
                                        programs + "/etcdctl",
                                        "--endpoints=" + url,
                                        "--dial-timeout=50s",
                                        "--command-timeout=50s"))
                        + " ";
        Tools tools = Tools.of(Map.of());
        Path token = dir.resolve("token");
        Path file = dir.resolve("snapshot");
        Process etcd =
                new ProcessBuilder(
                                programs + "/etcd",
                                "--data-dir=" + dir.resolve("data"),
                                "--listen-client-urls=" + url,
                                "--advertise-client-urls=" + url,
                                "--listen-peer-urls=http://127.0.0.1:" + ports.get(1),
                                "--bcrypt-cost=4")
                        .redirectError(dir.resolve("etcd.log").toFile())
                        .start();
        String kept;
        try (RunningConsole console =
                        new RunningConsole(
                                "--endpoints=" + url,
                                "--user=root:hunter2",
                                "--token-file=" + token);
                RunningConsole stranger = new RunningConsole("--endpoints=" + url)) {
            for (String command :
                    List.of(
                            "put color red",
                            "put color green",
                            "compact 3",
                            "user add root:hunter2",
                            "auth enable")) {
                tools.ok(etcdctl + command);
            }
            stranger.await("state", "needs --user NAME:PASSWORD");
            console.await("state", "\"compacted\":3");
            tools.ok(etcdctl + "--user=root:hunter2 put color blue");
            console.await("ripple", "\"revision\":4");
            console.await("registry/object?key=color", "blue");
            assertThat(console.command("key=color"))
                    .isEqualTo("jarnetes etcdctl --endpoints=" + url + " --user=root get color");
            tools.ok(etcdctl + "--user=root:hunter2 snapshot save " + file);
            kept = Files.readString(token);
        } finally {
            etcd.destroyForcibly().waitFor();
        }
        try (RunningConsole console =
                new RunningConsole("--snapshot=" + file, "--token-file=" + token)) {
            assertThat(console.address).hasQuery("token=TOKEN");
            assertThat(token).hasContent(kept);
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(token)))
                    .isEqualTo("rw-------");
            console.await("state", "\"compacted\":3");
            assertThat(console.await("registry/diff?key=color", "blue").toString())
                    .contains("green");
        }
    }
}
