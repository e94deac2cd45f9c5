package io.jarnetes.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.log.Log;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.up.Prepared;
import io.jarnetes.launcher.Commands;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.pki.Names;
import io.jarnetes.pki.PkiDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The names in the servers' certificates follow {@code --bind-address} and {@code --san}. */
class CredentialsTest {

    private static final List<String> SERVERS = List.of("etcd/server", "kube-api-server");

    @TempDir Path dir;

    private PkiDirectory prepare(String... sans) {
        ClusterSpec last = Remembered.read(dir).lastStart();
        ClusterSpec options =
                ClusterSpec.ephemeral(dir)
                        .withMembers(1)
                        .withNodes(0)
                        .with(draft -> {
                            draft.apiserverPort =
                                    Remembered.read(dir).exists() ? last.apiserverPort() : 0;
                            draft.sans = List.of(sans);
                        });
        try (DataDirectory directory = DataDirectory.open(dir)) {
            return Prepared.cluster(directory, options).pki();
        }
    }

    private Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(dir.resolve("pki"))) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(dir.resolve("pki").relativize(file).toString(), Files.readString(file));
            }
        }
        return files;
    }

    private List<String> changedSince(Map<String, String> before) throws IOException {
        List<String> changed = new ArrayList<>();
        files().forEach((name, text) -> {
            if (!text.equals(before.get(name))) {
                changed.add(name);
            }
        });
        return changed;
    }

    private static void serversHave(PkiDirectory pki, String... names) {
        assertThat(pki.entries())
                .filteredOn(entry -> SERVERS.contains(entry.name()))
                .hasSize(2)
                .allSatisfy(entry -> assertThat(Names.hosts(entry.certificate())).contains(names));
    }

    @Test
    void newNamesChangeOnlyTheServersCertificates() throws IOException {
        prepare("old.example", "192.0.2.1");
        Map<String, String> first = files();
        serversHave(
                prepare("new.example", "2001:db8::1"),
                "old.example",
                "192.0.2.1",
                "new.example",
                "2001:db8::1",
                "127.0.0.1");
        assertThat(changedSince(first))
                .containsExactly(Path.of("etcd", "server.crt").toString(), "kube-api-server.crt");
        Map<String, String> second = files();
        prepare("NEW.example", "2001:DB8:0:0:0:0:0:1");
        assertThat(changedSince(second)).isEmpty();
    }

    @Test
    void aStartLeavesDamageForTheRepair() throws Exception {
        PkiDirectory pki = prepare();
        Files.writeString(pki.certificate("kube-api-server"), "garbage");
        Files.writeString(pki.kubeconfig("admin"), "users: [");
        Files.delete(pki.key("etcd/ca"));
        Map<String, String> damaged = files();
        prepare("new.example");
        assertThat(changedSince(damaged)).isEmpty();
        assertThat(Commands.run(new PkiCommand(), "repair", "--data-dir=" + dir).output())
                .contains(
                        "kube-api-server.crt holds no certificate",
                        "admin.kubeconfig isn't valid YAML",
                        "ca.key is missing");
        serversHave(pki, "new.example");
        assertThat(Commands.run(new PkiCommand(), "repair", "--data-dir=" + dir).output())
                .contains("nothing was changed");
    }

    @Test
    void componentsIgnoreTheAdministratorsCurrentContext() throws IOException {
        Path file = prepare().kubeconfig("admin");
        Files.writeString(
                file,
                Files.readString(file).replace("user: admin", "user: ann")
                        + "- {name: ann, user: {token: none}}\n");
        prepare();
        assertThat(KubeConfig.load(file).clientCertificate()).isNull();
        assertThat(KubeConfig.loadAdministrator(file, Log.none()).clientCertificate())
                .isEqualTo(files().get("admin.crt"));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the quoting is that of sh")
    void thePrintedCommandsCreateOrAddTheNames() throws Exception {
        String[] flags = {
            "--print-commands", "--data-dir=" + dir, "--bind-address=192.0.2.7", "--san=lab.example"
        };
        assertThat(Commands.run(new UpCommand(), flags).output())
                .containsPattern("pki init .* --san=192.0.2.7,.*lab.example\n")
                .contains("--listen-client-urls=https://192.0.2.7:2379 ")
                .contains("--etcd-servers=https://192.0.2.7:2379,");
        PkiDirectory pki = prepare();
        String[] renew =
                Commands.run(new UpCommand(), flags)
                        .output()
                        .lines()
                        .toList()
                        .getFirst()
                        .split(" ");
        Commands.run(new PkiCommand(), Arrays.copyOfRange(renew, 2, renew.length));
        serversHave(pki, "192.0.2.7", "lab.example");
        assertThat(Files.readString(pki.kubeconfig("kube-scheduler")))
                .contains("server: https://192.0.2.7:6443\n");
        assertThat(Commands.run(new UpCommand(), flags).output()).doesNotContain(" pki ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--san=https://lab | --san: \"https://lab\" is neither a DNS name nor an IP address",
                "--san=10.1 | --san: \"10.1\" is neither",
                "--san=10.0.0.256 | --san: \"10.0.0.256\" is neither",
                "--san=lab:6443 | --san: \"lab:6443\" is neither",
                "--bind-address=localhost | --bind-address localhost: must be an IP address",
                "--bind-address=203.0.113.9 | --bind-address 203.0.113.9: this machine can't listen"
            })
    void wrongNamesAreRefusedBeforeAnythingIsWritten(String flag, String message) {
        assertThatThrownBy(() ->
                        Commands.run(
                                new UpCommand(), "--data-dir=" + dir, "--ephemeral-ports", flag))
                .hasMessageStartingWith(message);
        assertThat(dir).isEmptyDirectory();
    }
}
