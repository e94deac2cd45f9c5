package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.launcher.Commands;
import io.jarnetes.launcher.ControlPlane;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.cli.MemberCommand;
import io.jarnetes.launcher.cli.StatusCommand;
import io.jarnetes.os.Folders;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Jar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What commands and the data directory do to a running {@code up}. */
@Tag("kubernetes")
class UpProcessTest {

    @TempDir Path home;

    private Path data() {
        return home.resolve("jarnetes-data");
    }

    private Jar up(String... flags) throws IOException {
        Stream<String> usual = Stream.of("up", "--ephemeral-ports", "--members=1", "--api-only");
        return Jar.start(home, Stream.concat(usual, Stream.of(flags)).toList());
    }

    @Test
    void itKeepsItsAuditLogAndEndsWithItsDirectory() throws IOException {
        Files.writeString(
                home.resolve("policy.yaml"),
                "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata}]\n");
        try (Jar up =
                up(
                        "--kube-apiserver-arg=audit-policy-file=policy.yaml",
                        "--kube-apiserver-arg=audit-log-path=audit.log")) {
            up.awaitOutput("ready in ");
            up.terminate();
            assertThat(up.await(120)).isZero();
        }
        Files.delete(home.resolve("audit.log"));
        try (Jar up = up()) {
            up.awaitOutput("ready in ");
            assertThat(up.output())
                    .contains("keeping --kube-apiserver-arg=audit-policy-file=")
                    .doesNotContain("unlike the last start");
            Eventually.until("the audit log", () -> Files.size(home.resolve("audit.log")) > 0);

            Folders.delete(data());
            assertThat(up.await(120)).isOne();
            assertThat(up.output()).endsWith("up: the data directory " + data() + " is gone\n");
            assertThat(data()).doesNotExist();
        }
    }

    @Test
    void commandsThatWaitForAFrozenClusterCanBeInterrupted() throws IOException {
        try (Jar up = up()) {
            up.awaitOutput("ready in ");
            up.signal("STOP");
            for (List<String> words :
                    List.of(List.of("registry", "ls", "--command-timeout=1h"), List.of("stop"))) {
                long touched = DirectoryLock.touched(data());
                try (Jar command =
                        Jar.start(home, List.of("env", "--default-signal=INT"), List.of(), words)) {
                    Eventually.until(
                            "the command to begin", () -> DirectoryLock.touched(data()) != touched);
                    command.signal("INT");
                    assertThat(command.await(120)).as(command.output()).isIn(1, 130);
                    assertThat(command.output()).doesNotContain("time ran out");
                }
            }
            up.kill();
        }
    }

    @Test
    void statusIsRightWhicheverChannelStopsOrStartsANode() throws Exception {
        String flag = "--data-dir=" + data();
        try (ControlPlane cluster =
                ControlPlane.start(UpOptions.ephemeral(data()).withMembers(1), Progress.silent())) {
            cluster.stopComponent("node-1");
            assertThat(Commands.run(new StatusCommand(), flag).output())
                    .contains("node-1 was stopped on purpose");
            Commands.run(new MemberCommand(), "stop", "node-0", flag);
            Commands.run(new MemberCommand(), "start", "node-1", flag);
            cluster.startComponent("node-0");
            Eventually.until(
                    "a healthy cluster",
                    () -> Commands.run(new StatusCommand(), flag).status() == 0);
        }
    }
}
