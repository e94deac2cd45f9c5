package io.jarnetes.cluster.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.state.ProcessId;
import io.jarnetes.cluster.up.Prepared;
import io.jarnetes.tests.support.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code OldDataTest} starts directories that releases have really written. */
class EarlierReleaseTest {

    @TempDir Path dir;

    private void write(String name, String text) throws IOException {
        Files.createDirectories(dir.resolve(name).resolveSibling(""));
        Files.writeString(dir.resolve(name), text);
    }

    @Test
    void theFirstReleasesSettingsAreEnough() throws IOException {
        write(
                "jarnetes.properties",
                "members=1\netcd-peer-ports=12345\ninsecure-etcd=true\nlease-identity=host_1\n");
        Remembered remembered = Remembered.read(dir);
        assertThat(remembered.identity()).isEqualTo("host_1");
        assertThat(remembered.unfinished()).isEmpty();
        assertThat(remembered.lastStart())
                .isEqualTo(
                        ClusterSpec.usual(dir)
                                .withMembers(1)
                                .with(draft -> {
                                    draft.etcdPeerPorts = List.of(12345);
                                    draft.insecureEtcd = true;
                                }));
    }

    @Test
    void aStartKeepsAllThatTheOldFilesSayAndDeletesThem() throws IOException {
        List<Integer> peers = TestPorts.take(2);
        write(
                "jarnetes.properties",
                """
                members=1
                etcd-peer-ports=%d
                lease-identity=host_1
                usual-nodes=5
                flags=--ephemeral-ports\\n--missing-images=app
                kube-apiserver-args=encryption-provider-config=data/own.yaml\\nv=3
                encryption-provider-config=own.yaml
                former-encryption-provider-configs=older.yaml
                """
                        .formatted(peers.getFirst()));
        write("own.yaml", "");
        write(
                "jarnetes.members",
                "etcd-1 1 %d REMOVED\netcd-2 2 %d VOTER\n"
                        .formatted(peers.getFirst(), peers.getLast()));
        for (String name :
                List.of("faults", "status", "control", "unready", "repair", "start-123")) {
            write("jarnetes." + name, "");
        }
        assertThat(Remembered.read(dir).asked().flags())
                .contains("--ephemeral-ports", "--missing-images=app");

        try (DataDirectory directory = DataDirectory.open(dir)) {
            Prepared.cluster(directory, directory.remembered().usual().withFreePorts());
        }

        assertThat(dir.toFile().list((_, name) -> name.startsWith("jarnetes.")))
                .containsOnly("jarnetes.json", "jarnetes.state", "jarnetes.lock");
        Remembered now = Remembered.read(dir);
        assertThat(now.identity()).isEqualTo("host_1");
        assertThat(now.members()).isOne();
        assertThat(now.usual().nodes()).isEqualTo(5);
        assertThat(now.slots())
                .filteredOn(MemberSlot::isMember)
                .extracting(MemberSlot::peerPort)
                .containsExactly(peers.getLast());
        assertThat(now.ports().membersChanged()).isTrue();
        assertThat(now.encryptionConfig()).isEqualTo(dir.resolve("own.yaml"));
        assertThat(now.formerEncryptionConfigs()).contains(dir.resolve("older.yaml"));
        assertThat(now.asked().components().args("kube-apiserver")).contains("v=3");
    }

    @Test
    void aRuntimeConfigIsNotAPath() throws IOException {
        write(
                "jarnetes.properties",
                """
                members=1
                etcd-peer-ports=7
                kube-apiserver-args=runtime-config=batch/v1=false
                restart=--kube-apiserver-arg=runtime-config=/home/you/batch/v1=false
                """);
        assertThat(Remembered.read(dir).asked().components().args("kube-apiserver"))
                .containsExactly("runtime-config=batch/v1=false");
    }

    @Test
    void aDamagedListOfMembersCountsAsMissing() throws IOException {
        write("jarnetes.properties", "members=1\netcd-peer-ports=7\n");
        write("jarnetes.members", "damaged");
        assertThat(Remembered.read(dir).slots())
                .extracting(MemberSlot::peerPort)
                .containsExactly(7);
    }

    @Test
    void damagedSettingsAreNamed() throws IOException {
        write("jarnetes.properties", "members=three\n");
        assertThatThrownBy(() -> Remembered.read(dir))
                .hasMessage(
                        dir.resolve("jarnetes.properties")
                                + " has members=three, which isn't a number: correct it there");
    }

    @Test
    void aProcessThatStillRunsMustBeStopped() throws IOException {
        write("jarnetes.properties", "process=" + ProcessId.current().text() + "\n");
        try (DirectoryLock _ = DirectoryLock.take(dir).orElseThrow()) {
            assertThatThrownBy(() -> StateFile.live(dir))
                    .hasMessageContainingAll("an earlier release runs", "`jarnetes stop");
            assertThatThrownBy(() -> DataDirectory.open(dir))
                    .hasMessageContaining("an earlier release runs");
        }
        assertThat(StateFile.live(dir)).isEmpty();
    }
}
