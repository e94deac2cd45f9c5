package io.jarnetes.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.Ports;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.WorkerOptions;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.up.Prepared;
import io.jarnetes.cluster.workers.Addon;
import io.jarnetes.launcher.cli.PkiCommand;
import io.jarnetes.launcher.cli.UpCommand;
import io.jarnetes.pki.JoinFiles;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.pki.Profiles;
import io.jarnetes.tests.support.Permissions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The flags, files and command lines for real workers. Nothing is started or dialled. */
class WorkerSetupTest {

    @TempDir Path dir;

    private ClusterSpec external(String address) {
        return ClusterSpec.ephemeral(dir)
                .withMembers(1)
                .with(draft -> draft.bindAddress = "0.0.0.0")
                .withWorkers(
                        new WorkerOptions(
                                address,
                                address,
                                List.of("pi=192.0.2.9"),
                                0,
                                "",
                                false,
                                List.of()));
    }

    private PkiDirectory prepare(ClusterSpec options) {
        try (DataDirectory directory = DataDirectory.open(dir)) {
            return Prepared.cluster(directory, options).pki();
        }
    }

    private String up(String flags) throws Exception {
        Stream<String> words =
                Stream.concat(Stream.of("--data-dir=" + dir), Stream.of(flags.split(" ")));
        return Commands.run(new UpCommand(), words.toArray(String[]::new)).output();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    --workers=21 | --workers
                    --workers=1 --nodes=1 | has no simulated nodes
                    --workers=1 --bind-address=127.0.0.2 | wouldn't reach the API server
                    --workers=1 --advertise-address=192.0.2.1 | that of their network
                    --workers=1 --external-workers=worker-1 | the same name
                    --workers=1 --external-workers=Pi | must be a node's name
                    --workers=1 --external-workers=pi=other | with an IP address
                    --workers=1 --print-commands | only a start writes the files
                    --worker-image=mine | need --workers
                    --isolate-workers | need --workers
                    --addons=ingress | --addons needs real workers
                    --workers=1 --missing-images=app | works only on simulated nodes
                    --api-only --missing-images=app | works only on simulated nodes
                    --missing-images=app* | give images or registries
                    --workers=1 --addons=ingress,dashboard | --addons dashboard: choose from metrics-server,
                    --external-workers=pi | needs --advertise-address
                    --advertise-address=127.0.0.1 | that other machines can reach
                    --advertise-address=0.0.0.0 | that other machines can reach
                    --advertise-address=2001:db8::1 | must be an IPv4 address
                    --advertise-address=a/b | neither a DNS name nor an IP address
                    --advertise-address=203.0.113.77 | not an address of this machine
                    """)
    void badFlagsAreRefusedAndLeaveNothing(String flags, String message) {
        assertThatThrownBy(() -> up(flags))
                .isInstanceOf(UserException.class)
                .hasMessageContaining(message);
        assertThat(dir).isEmptyDirectory();
    }

    @Test
    void aRepairWithANewCaUpdatesTheJoinFilesAndSaysWhatWorkersNeed() throws Exception {
        PkiDirectory pki = prepare(external("192.0.2.1"));
        Files.delete(pki.key("ca"));
        String[] repair = {"repair", "--data-dir=" + dir};
        assertThat(Commands.run(new PkiCommand(), repair).output())
                .contains("made a new CA", "/var/lib/kubelet/pki", "rollout restart");
        assertThat(dir.resolve("join/ca.crt")).hasSameTextualContentAs(pki.certificate("ca"));
        String authority =
                Base64.getEncoder().encodeToString(Files.readAllBytes(pki.certificate("ca")));
        assertThat(dir.resolve("join/bootstrap.kubeconfig")).content().contains(authority);
        assertThat(dir.resolve("join/kube-proxy.kubeconfig")).content().contains(authority);
        assertThat(Commands.run(new PkiCommand(), repair).output()).contains("nothing was changed");
    }

    @Test
    void aTemporaryControlPlaneHasNoWorkers() {
        assertThatThrownBy(
                        () -> prepare(external("192.0.2.1").with(draft -> draft.temporary = true)))
                .hasMessageContaining("only with simulated nodes");
    }

    @Test
    void aPlainDirectoryGetsNothingForWorkersAndStaysPlain() {
        PkiDirectory pki = prepare(ClusterSpec.ephemeral(dir));
        assertThat(pki.certificate("front-proxy-ca")).doesNotExist();
        assertThat(dir.resolve("join")).doesNotExist();
        assertThat(Remembered.read(dir).workers()).isEqualTo(WorkerOptions.NONE);
        assertThatThrownBy(() -> up("--workers=1"))
                .hasMessageContaining("holds a cluster with simulated nodes");
    }

    @Test
    void theJoinFolderKeepsItsTokenAndFollowsTheAddress() throws IOException {
        JoinFiles join = new JoinFiles(Files.createDirectory(dir.resolve("join")));
        prepare(external("192.0.2.1"));
        String secret = join.tokenSecret();
        PkiDirectory pki = prepare(external("192.0.2.7"));
        assertThat(join.tokenSecret()).isEqualTo(secret);
        assertThat(join.server()).startsWith("https://192.0.2.7:");
        assertThat(pki.lacksNames(Profiles.kubeApiServer(List.of()), List.of("192.0.2.7")))
                .isFalse();
        for (String file : List.of("token", "bootstrap.kubeconfig", "kube-proxy.kubeconfig")) {
            assertThat(Permissions.isPrivate(join.dir().resolve(file))).as(file).isTrue();
        }
        Files.writeString(join.dir().resolve("token"), "worker.short");
        assertThatThrownBy(join::tokenSecret)
                .hasMessageContaining("is damaged")
                .hasMessageNotContaining("worker.short");
    }

    @Test
    void theFlagsAreRememberedAndTheCertificatesRenewed() throws Exception {
        prepare(external("192.0.2.1"));
        assertThat(up("--print-commands --addons= --bind-address=0.0.0.0"))
                .contains("--advertise-address=192.0.2.1", "--workers=pi=192.0.2.9")
                .doesNotContain("node-0");
        assertThat(Commands.run(new PkiCommand(), "renew", dir.resolve("pki").toString()).output())
                .contains("apiserver-kubelet-client", "front-proxy-client");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ingress | ingress,load-balancer | metrics-server
                    '' | '' | metrics-server,ingress,load-balancer
                    all | metrics-server,network-policy,ingress,load-balancer | none
                    none | none | metrics-server,network-policy,ingress,load-balancer
                    """)
    void addonsAreRememberedAndTheOthersAreMissing(String word, String running, String missing)
            throws Exception {
        ClusterSpec options = external("192.0.2.1");
        prepare(options.withWorkers(options.workers().withAddons(Addon.names(List.of(word)))));
        assertThat(up("--print-commands --bind-address=0.0.0.0").split("[\\s']"))
                .contains("--addons=" + running, "--missing-addons=" + missing);
    }

    @Test
    void onlyTheApiServerLeavesLoopback() {
        ClusterSpec options =
                ClusterSpec.usual(dir).withWorkers(WorkerOptions.inDocker(2).at("192.0.2.1"));
        assertThat(new CommandLines(options, Ports.plan(options, Ports.NONE), "id").all())
                .filteredOn(line ->
                        line.args().toString().matches(".*(--bind-address=|://)(?!127\\.)\\d.*"))
                .extracting(CommandLines.Line::component)
                .containsExactly("kube-apiserver");
    }
}
