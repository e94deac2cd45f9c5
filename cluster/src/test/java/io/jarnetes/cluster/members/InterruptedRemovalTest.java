package io.jarnetes.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.Ports;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.etcd.ctl.etcdutl.EtcdutlProgram;
import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfChangeType;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.wal.Wal;
import io.jarnetes.etcd.storage.wal.WalOptions;
import io.jarnetes.etcd.storage.wal.WalSnapshot;
import io.jarnetes.launcher.Commands;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The folders of two voters, as a crash during a removal leaves them. No member runs. */
@SuppressWarnings("NullAway.Init") // set before each test
class InterruptedRemovalTest {

    /** A restore commits one entry for each member. */
    private static final long RESTORED_INDEX = 2;

    @TempDir Path dir;
    private CommandLines lines;
    private Path survivorsWal;

    @BeforeEach
    void twoVoters() throws Exception {
        ClusterSpec options = ClusterSpec.ephemeral(dir).withMembers(2);
        lines = new CommandLines(options, Ports.choose(options, Ports.NONE), "id");
        Path snapshot = Fixtures.put(dir.resolve("snapshot.db"), "key", "value");
        List<String> peers =
                lines.members().stream().map(each -> each.name() + "=" + each.peerUrl()).toList();
        for (CommandLines.Member member : lines.members()) {
            Commands.Result result =
                    Commands.run(
                            new EtcdutlProgram(),
                            "snapshot",
                            "restore",
                            snapshot.toString(),
                            "--skip-hash-check",
                            "--data-dir=" + member.folder(),
                            "--name=" + member.name(),
                            "--initial-advertise-peer-urls=" + member.peerUrl(),
                            "--initial-cluster=" + String.join(",", peers));
            assertThat(result.status()).as(result.output()).isZero();
        }
        survivorsWal = MemberData.wal(dir.resolve("etcd-2"));
    }

    private void logUncommittedRemoval(String name) {
        long id = MemberData.read(dir.resolve(name)).orElseThrow().memberId();
        byte[] change = new ConfChange(1, ConfChangeType.REMOVE_NODE, id, Entry.NO_DATA).marshal();
        WalSnapshot start = Wal.validSnapshots(Disk.real(), survivorsWal).getLast();
        try (Wal wal = Wal.open(Disk.real(), survivorsWal, start, WalOptions.DEFAULTS).wal()) {
            wal.save(
                    new HardState(2, id, RESTORED_INDEX),
                    List.of(new Entry(EntryType.CONF_CHANGE, 2, RESTORED_INDEX + 1, change)));
            wal.sync();
        }
    }

    private long commitIndex() {
        return Wal.readAfter(Disk.real(), survivorsWal, RESTORED_INDEX).hardState().commit();
    }

    @Test
    void theSurvivorCommitsTheOthersRemoval() {
        assertThat(InterruptedRemoval.finish(lines)).isEmpty();
        logUncommittedRemoval("etcd-1");
        assertThat(InterruptedRemoval.finish(lines)).map(MemberSlot::name).contains("etcd-1");
        assertThat(commitIndex()).isEqualTo(RESTORED_INDEX + 1);
        // A second crash may come before the result is recorded.
        assertThat(InterruptedRemoval.finish(lines)).map(MemberSlot::name).contains("etcd-1");
    }

    @Test
    void aMemberDoesNotCommitItsOwnRemoval() {
        logUncommittedRemoval("etcd-2");
        assertThat(InterruptedRemoval.finish(lines)).isEmpty();
        assertThat(commitIndex()).isEqualTo(RESTORED_INDEX);
    }

    @Test
    void aFolderWithAnotherHistoryIsNotRetired() {
        logUncommittedRemoval("etcd-1");
        Fixtures.put(MemberData.database(dir.resolve("etcd-1")), "key", "another cluster's");
        assertThat(InterruptedRemoval.finish(lines)).isEmpty();
        assertThat(commitIndex()).isEqualTo(RESTORED_INDEX);
    }
}
