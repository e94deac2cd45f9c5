package io.jarnetes.cluster.components;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.KubeApiserver;
import io.jarnetes.base.Failure;
import io.jarnetes.base.Failure.Kind;
import io.jarnetes.base.Program;
import io.jarnetes.base.ServerTime;
import io.jarnetes.controllermanager.KubeControllerManager;
import io.jarnetes.etcd.server.program.EtcdProgram;
import io.jarnetes.node.NodeProgram;
import io.jarnetes.scheduler.KubeScheduler;
import io.jarnetes.tests.support.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The real programs fail in folders whose names sound like other failures. */
class ReportedFailureTest {
    static final List<String> FOLDERS =
            List.of(
                    "corruption-lab",
                    "no space left on device",
                    "does not answer",
                    "permanently removed from the cluster",
                    "denied; locked by",
                    "member/wal");

    @TempDir Path dir;

    private Failure failure(Program program, String... args) {
        CommandLines.Line line = new CommandLines.Line("one", program.name(), List.of(args));
        Component component = Component.start(line, program, dir, new ServerTime());
        assertThat(component.ended().join()).isNotZero();
        if (!Set.of(Kind.FLAG, Kind.FLAG_VALUE).contains(component.failure().kind())) {
            assertThat(component.failure().text()).isEqualTo(component.lastLoggedError());
        }
        return component.failure();
    }

    private Failure etcd(String folder, String... flags) {
        List<Integer> ports = TestPorts.take(2);
        List<String> args = new ArrayList<>();
        args.add("--data-dir=" + dir.resolve(folder));
        args.add("--listen-client-urls=http://127.0.0.1:" + ports.getFirst());
        args.add("--advertise-client-urls=http://127.0.0.1:" + ports.getFirst());
        args.add("--listen-peer-urls=http://127.0.0.1:" + ports.getLast());
        args.addAll(List.of(flags));
        return failure(new EtcdProgram(), args.toArray(String[]::new));
    }

    @ParameterizedTest
    @FieldSource("FOLDERS")
    void aMissingCertificateIsNoDamage(String folder) {
        Path file = dir.resolve(folder).resolve("my.crt");
        Failure failure =
                etcd(
                        folder,
                        "--listen-client-urls=https://127.0.0.1:" + TestPorts.take(1).getFirst(),
                        "--cert-file=" + file,
                        "--key-file=" + file);
        assertThat(failure.kind()).isEqualTo(Kind.OTHER);
        assertThat(failure.subject()).isEqualTo(file.toString());
    }

    @ParameterizedTest
    @FieldSource("FOLDERS")
    void aDamagedWalIsDamage(String folder) throws IOException {
        Path wal = Files.createDirectories(dir.resolve(folder).resolve("member/wal"));
        Path file =
                Files.writeString(
                        wal.resolve("0000000000000000-0000000000000000.wal"), "junk".repeat(1000));
        Failure failure = etcd(folder);
        assertThat(failure.kind()).isEqualTo(Kind.DATA_DAMAGED);
        assertThat(failure.cause())
                .startsWith("failed to start etcd: " + file + ": corrupt at offset");
        assertThat(failure.cure()).isNotEmpty();
    }

    @ParameterizedTest
    @FieldSource("FOLDERS")
    void aMissingKubeconfigIsNamed(String folder) {
        String file = dir.resolve(folder).toString();
        Failure failure = failure(new KubeScheduler(), "--kubeconfig=" + file);
        assertThat(failure.kind()).isEqualTo(Kind.OTHER);
        assertThat(failure.subject()).isEqualTo(file);
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "peer"})
    void aPortInUse(String side) throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String flag = "--listen-" + side + "-urls=http://127.0.0.1:" + taken.getLocalPort();
            assertThat(etcd("corruption-lab", flag).kind()).isEqualTo(Kind.PORT_IN_USE);
        }
    }

    @Test
    void aBadValueIsNoUnknownFlag() {
        assertThat(failure(new KubeScheduler(), "--v=unknown flag").kind())
                .isEqualTo(Kind.FLAG_VALUE);
    }

    @Test
    void everyProgramNamesAnUnknownFlag() {
        for (Program program :
                List.of(
                        new EtcdProgram(),
                        new KubeApiserver(),
                        new KubeControllerManager(),
                        new KubeScheduler(),
                        new NodeProgram())) {
            Failure failure = failure(program, "--corrupt-member=1");
            assertThat(failure.kind()).as(program.name()).isEqualTo(Kind.FLAG);
            assertThat(failure.subject()).isEqualTo("--corrupt-member");
        }
    }
}
