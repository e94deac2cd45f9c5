package io.jarnetes.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.Invocation;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.keys.ClusterPki;
import io.jarnetes.cluster.manifests.ManifestWriter;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.up.Prepared;
import io.jarnetes.launcher.cli.EnvCommand;
import io.jarnetes.launcher.cli.PkiCommand;
import io.jarnetes.launcher.cli.UpCommand;
import io.jarnetes.os.Folders;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.pki.Profiles;
import io.jarnetes.tests.support.TestPorts;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Obstacles are reported in one sentence, and no incomplete files are left. */
class RefusalTest {

    @TempDir Path dir;

    private String refusal(io.jarnetes.base.Program program, String... words) throws Exception {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        Invocation invocation =
                new Invocation(List.of(words), Map.of(), out, out, new CompletableFuture<>());
        Throwable thrown = Assertions.catchThrowable(() -> program.run(invocation));
        assertThat(thrown).isInstanceOfAny(UserException.class, io.jarnetes.pki.PkiException.class);
        String message = String.valueOf(thrown.getMessage());
        assertThat(message).doesNotContain("\n").doesNotContain("Exception");
        return message;
    }

    /** Fills a data directory as a start does. */
    private static void prepare(ClusterSpec options) {
        try (DataDirectory directory = DataDirectory.open(options.dataDir())) {
            Prepared.cluster(directory, options);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --etcd-arg==1                        | --v=0      | --etcd-arg "=1": must be one flag
                    --etcd-arg=--data-dir=x              | --v=0      | --etcd-arg data-dir: this would separate
                    --kube-apiserver-arg=secure-port=1   | --v=0      | --kube-apiserver-arg secure-port: use --bind-address
                    --kube-scheduler-arg=secure-port=0   | --v=0      | --kube-scheduler-arg secure-port: `up` needs
                    --kube-scheduler-arg=v=4             | --api-only | --kube-scheduler-arg v: with --api-only
                    --nodes=1                            | --api-only | --api-only runs only etcd and the API server
                    """)
    void aFlagThatAComponentMustNotGet(String flag, String other, String message) throws Exception {
        Path data = dir.resolve("data");
        assertThat(refusal(new UpCommand(), "--ephemeral-ports", "--data-dir=" + data, flag, other))
                .startsWith(message);
        assertThat(data).doesNotExist();
    }

    @Test
    void aPortInUse() throws Exception {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = String.valueOf(socket.getLocalPort());
            Path data = dir.resolve("data");
            assertThat(
                            refusal(
                                    new UpCommand(),
                                    "--ephemeral-ports",
                                    "--apiserver-port=" + port,
                                    "--data-dir=" + data))
                    .isEqualTo(
                            "port %s for kube-apiserver is in use: stop what listens there, or choose others with --apiserver-port or with --ephemeral-ports"
                                    .formatted(port));
            assertThat(data).doesNotExist();
            Files.createDirectories(data);
            refusal(
                    new UpCommand(),
                    "--ephemeral-ports",
                    "--apiserver-port=" + port,
                    "--data-dir=" + data);
            assertThat(data).isEmptyDirectory();
        }
    }

    @Test
    void aPortThatTheClusterKeeps() throws Exception {
        Path data = dir.resolve("data");
        prepare(ClusterSpec.ephemeral(data).withMembers(1).withNodes(0));
        String before = Files.readString(data.resolve("jarnetes.json"));
        int kept;
        try (DataDirectory directory = DataDirectory.open(data)) {
            kept = directory.remembered().slots().getFirst().peerPort();
        }
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), kept));
            assertThat(
                            refusal(
                                    new UpCommand(),
                                    "--ephemeral-ports",
                                    "--members=1",
                                    "--nodes=0",
                                    "--data-dir=" + data))
                    .isEqualTo(
                            "port %d for etcd peers is in use: stop what listens there, because the cluster in the data directory needs this port"
                                    .formatted(kept));
        }
        assertThat(data.resolve("pki/admin.crt")).exists();
        assertThat(Files.readString(data.resolve("jarnetes.json"))).isEqualTo(before);
    }

    @Test
    void aDirectoryOfSomethingElse() throws Exception {
        Files.writeString(dir.resolve("thesis.txt"), "mine");
        assertThat(refusal(new UpCommand(), "--ephemeral-ports", "--data-dir=" + dir))
                .contains("holds thesis.txt", "not a data directory of jarnetes");
        assertThat(Files.list(dir)).hasSize(1);
    }

    @Test
    void aFileInPlaceOfADirectory() throws Exception {
        Path file = Files.writeString(dir.resolve("file"), "");
        assertThat(refusal(new UpCommand(), "--ephemeral-ports", "--data-dir=" + file))
                .contains("is a file");
    }

    @Test
    void aDirectoryOfAnotherCluster() throws Exception {
        ClusterSpec one = ClusterSpec.ephemeral(dir.resolve("data")).withMembers(1).withNodes(0);
        prepare(one);
        assertThat(
                        refusal(
                                new UpCommand(),
                                "--ephemeral-ports",
                                "--members=3",
                                "--data-dir=" + dir.resolve("data")))
                .contains("holds a cluster of 1 members, and --members is 3");
        String peer = String.valueOf(TestPorts.take(1).get(0));
        assertThat(
                        refusal(
                                new UpCommand(),
                                "--ephemeral-ports",
                                "--members=1",
                                "--etcd-peer-ports=" + peer,
                                "--data-dir=" + dir.resolve("data")))
                .contains("holds a cluster whose members keep the peer ports")
                .contains("--etcd-peer-ports is " + peer);
        assertThat(
                        refusal(
                                new UpCommand(),
                                "--ephemeral-ports",
                                "--members=1",
                                "--insecure-etcd",
                                "--data-dir=" + dir.resolve("data")))
                .contains("holds a cluster whose etcd members speak TLS");
    }

    @Test
    void aDirectoryOfABareEtcd() throws Exception {
        Path member = Files.createDirectories(dir.resolve("default.etcd/member"));
        assertThat(
                        refusal(
                                new UpCommand(),
                                "--ephemeral-ports",
                                "--data-dir=" + member.getParent()))
                .contains("holds member and no jarnetes.json");
        assertThat(Files.list(dir.resolve("default.etcd"))).containsExactly(member);
    }

    @Test
    void aFailedStartLeavesNoFiles() throws Exception {
        // During this first start, the last certificate file can't be written.
        Path data = dir.resolve("data");
        Files.createDirectories(data.resolve("logs"));
        ClusterSpec options = ClusterSpec.ephemeral(data).withMembers(1).withNodes(0);
        try (DataDirectory directory = DataDirectory.open(data)) {
            directory.check(options);
            Files.createDirectories(data.resolve("pki/etcd"));
            Files.writeString(data.resolve("pki/admin.key"), "half");
            Files.createDirectories(data.resolve("etcd-1/member"));
            directory.discard();
        }
        try (Stream<Path> left = Files.list(data)) {
            assertThat(left.map(file -> String.valueOf(file.getFileName())))
                    .containsExactlyInAnyOrder("logs", "jarnetes.lock");
        }
        // Files of an earlier start stay, and the failed start can be repeated.
        prepare(options);
        try (DataDirectory directory = DataDirectory.open(data)) {
            directory.discard();
        }
        assertThat(data.resolve("pki/admin.key")).exists();
    }

    @Test
    void aRunningInstance() throws Exception {
        Path data = dir.resolve("data");
        try (DataDirectory held = DataDirectory.open(data)) {
            assertThat(held.path()).isEqualTo(data);
            assertThat(refusal(new UpCommand(), "--ephemeral-ports", "--data-dir=" + data))
                    .contains("is in use by a running jarnetes");
        }
    }

    @Test
    void wrongFlags() throws Exception {
        assertThat(refusal(new UpCommand(), "--nope"))
                .isEqualTo("unknown flag: --nope; `jarnetes up --help` lists the flags");
        assertThat(refusal(new UpCommand(), "--mebmers=3"))
                .isEqualTo("unknown flag: --mebmers; did you mean --members?");
        for (String members : List.of("x", "0", "8")) {
            assertThat(refusal(new UpCommand(), "--members=" + members))
                    .isEqualTo("--members " + members + ": must be a whole number from 1 to 7");
        }
        assertThat(refusal(new UpCommand(), "--nodes=-1"))
                .isEqualTo("--nodes -1: must be a whole number, 0 or more");
        assertThat(refusal(new UpCommand(), "--ephemeral-ports=maybe"))
                .isEqualTo("--ephemeral-ports maybe: must be true or false");
        assertThat(refusal(new UpCommand(), "--nodes")).isEqualTo("--nodes needs a value");
        assertThat(refusal(new UpCommand(), "--storage-media-type=text/plain"))
                .startsWith("--storage-media-type text/plain: must be application/json or ");
        assertThat(refusal(new UpCommand(), "--etcd-client-ports=a,b,c"))
                .isEqualTo("--etcd-client-ports a: ports go from 0 to 65535");
        assertThat(refusal(new UpCommand(), "--apiserver-port=70000"))
                .isEqualTo("--apiserver-port 70000: ports go from 0 to 65535");
        assertThat(refusal(new UpCommand(), "--data-dir="))
                .isEqualTo("--data-dir is empty: it must name a directory");
        assertThat(refusal(new EnvCommand(), "--wait=soon"))
                .isEqualTo("--wait soon: must be a number of seconds");
        assertThat(refusal(new EnvCommand(), "more"))
                .isEqualTo("`env` takes flags only, not \"more\"");
        assertThat(refusal(new PkiCommand(), "init")).contains("--out DIR");
        assertThat(refusal(new PkiCommand(), "inspect", dir.toString()))
                .contains("jarnetes pki init");
    }

    @Test
    void nothingRuns() throws Exception {
        assertThat(refusal(new EnvCommand(), "--data-dir=" + dir))
                .startsWith("no control plane is ready on");
    }

    @Test
    void anExpiredCertificateFailsAJavaStartButAnUnusedFileDoesNot() throws Exception {
        ClusterSpec options = ClusterSpec.ephemeral(dir).withMembers(1);
        prepare(options);
        ClusterPki cluster = ClusterPki.ofLastStart(dir);
        Files.writeString(cluster.directory().certificate("node-0"), "hello");
        assertThat(cluster.faults(false)).hasSize(1);
        assertThat(cluster.blockingFaults(false)).isEmpty();

        Clock past = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
        new PkiDirectory(dir.resolve("pki"), past, new SecureRandom())
                .addNames(Profiles.kubeApiServer(List.of()), Duration.ofDays(1));
        assertThatThrownBy(
                        () -> ControlPlane.start(new UpOptions(options), Progress.silent()).close())
                .hasMessageContainingAll(
                        "kube-api-server.crt expired on", "; run `jarnetes pki repair");
    }

    @Test
    void manifestsWithoutTheirStateFolder() throws Exception {
        prepare(ClusterSpec.ephemeral(dir));
        new ManifestWriter(new Manifests(dir)).update("etcd-1", "etcd", List.of());
        Folders.delete(dir.resolve("static-pods"));
        assertThat(refusal(new UpCommand(), "--ephemeral-ports", "--data-dir=" + dir))
                .contains("start with --static-pods");
    }
}
