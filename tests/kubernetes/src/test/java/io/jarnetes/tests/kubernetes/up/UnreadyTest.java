package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.Program;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.launcher.Commands;
import io.jarnetes.launcher.ControlPlane;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.cli.EnvCommand;
import io.jarnetes.launcher.cli.LogsCommand;
import io.jarnetes.launcher.cli.MemberCommand;
import io.jarnetes.launcher.cli.SnapshotCommand;
import io.jarnetes.launcher.cli.StatusCommand;
import io.jarnetes.launcher.cli.StopCommand;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.TestPorts;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How each way of starting behaves when the cluster can't become ready. */
@Tag("kubernetes")
class UnreadyTest {
    @TempDir Path home;

    private Path data() {
        return home.resolve("jarnetes-data");
    }

    private Jar start(String mode, String... flags) throws IOException {
        Stream<String> usual = Stream.of("up", mode, "--ephemeral-ports", "--members=1");
        return Jar.start(home, Stream.concat(usual, Stream.of(flags)).toList());
    }

    private String up(int status, String... flags) throws IOException {
        try (Jar jar = start("--detach", flags)) {
            assertThat(jar.await(240)).as(jar.output()).isEqualTo(status);
            return jar.output();
        }
    }

    private String run(Program command, String... words) throws Exception {
        Stream<String> all = Stream.concat(Stream.of(words), Stream.of("--data-dir=" + data()));
        return Commands.run(command, all.toArray(String[]::new)).output();
    }

    private Tools tools(String flag) throws Exception {
        return Tools.ofEnv(run(new EnvCommand(), "--shell=sh", flag));
    }

    @AfterEach
    void stop() throws Exception {
        run(new StopCommand());
    }

    @Test
    void upWaitsForARepairButAJavaStartFails() throws Exception {
        up(0, "--etcd-arg=quota-backend-bytes=2000000");
        tools("--allow-unready")
                .until(
                        Tools.PATIENT_ETCDCTL + "printf %01000000d 0 | etcdctl put big",
                        text -> text.contains("space exceeded"));
        stop();

        UpOptions options = UpOptions.ephemeral(data()).withMembers(1);
        assertThatThrownBy(() -> ControlPlane.start(options, Progress.silent()).close())
                .hasMessageContaining("NOSPACE");
        assertThat(up(1, "--kube-scheduler-arg=nope=1")).contains("unknown flag: --nope");
        assertThatThrownBy(() -> tools("--allow-unready")).hasMessageContaining("no control plane");

        assertThat(up(1, "--etcd-arg=quota-backend-bytes=90000000"))
                .contains(
                        "NOSPACE",
                        "alarm disarm",
                        "--allow-unready",
                        "Console:",
                        "`jarnetes stop`");
        assertThat(data().resolve("jarnetes.env")).doesNotExist();
        assertThatThrownBy(() -> tools("--wait=0")).hasMessageContaining("--allow-unready");
        Eventually.until(
                "status names the alarm", () -> run(new StatusCommand()).contains("NOSPACE"));
        assertThat(run(new LogsCommand(), "etcd-1")).contains("serving client traffic");
        Path saved = home.resolve("saved.zip");
        run(new SnapshotCommand(), "save", saved.toString());
        assertThat(saved).isNotEmptyFile();
        run(new MemberCommand(), "restart", "kube-scheduler");

        tools("--allow-unready")
                .until(
                        Tools.PATIENT_ETCDCTL + "etcdctl alarm disarm && echo disarmed",
                        text -> text.contains("disarmed"));
        tools("--wait=240")
                .until(
                        "timeout 30 kubectl create namespace repaired",
                        text -> text.contains("created") || text.contains("already exists"));
    }

    private void damageDatabase() throws IOException {
        Files.write(
                data().resolve("etcd-1/member/snap/db"), new byte[8192], StandardOpenOption.WRITE);
    }

    @Test
    void withoutATerminalUpEndsIfNobodyRepairsIt() throws Exception {
        up(0, "--api-only");
        stop();
        damageDatabase();
        try (Jar jar = start("--detach=false", "--api-only")) {
            assertThat(jar.await(400)).as(jar.output()).isOne();
            assertThat(jar.output()).contains("exits in a minute", "wasn't repaired");
        }
        assertThat(data().resolve("etcd-1/member/snap/db")).isNotEmptyFile();
    }

    @Test
    void aFailedDetachIsNotInTheWayOfTheNextStart() throws Exception {
        String[] flags = {
            "--api-only",
            "--apiserver-port=" + TestPorts.take(1).getFirst(),
            "--etcd-client-ports=" + TestPorts.take(1).getFirst()
        };
        up(0, flags);
        run(new SnapshotCommand(), "save", "good");
        stop();
        damageDatabase();
        up(1, flags);
        run(new SnapshotCommand(), "restore", "good");
        assertThat(up(1, "--from=other.db"))
                .contains("holds one already")
                .doesNotContain("stopping");
        up(0, flags);
        assertThat(up(1, flags)).contains("in use by a running jarnetes");

        stop();
        damageDatabase();
        up(1, flags);
        ProcessHandle left = StateFile.read(data()).process().handle().orElseThrow();
        try {
            // Unlike a deletion, a move can't collide with a file that the process is writing.
            Files.move(data(), home.resolve("moved"));
            up(0, flags);
            // A process that nobody has reaped is alive, but has no command.
            Eventually.until(
                    "the first process ends", () -> left.info().command().orElse("").isEmpty());
            assertThat(data().resolve("jarnetes.env")).exists();
        } finally {
            left.destroyForcibly();
        }
    }
}
