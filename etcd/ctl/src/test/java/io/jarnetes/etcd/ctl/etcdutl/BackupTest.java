package io.jarnetes.etcd.ctl.etcdutl;

import static io.jarnetes.etcd.server.start.Hand.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.proto.etcdserverpb.MemberAddRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MemberListRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MemberListResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.server.start.Hand;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.server.start.ServerProgram;
import io.jarnetes.tests.support.Permissions;
import io.jarnetes.tests.support.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Backups of this project's members; BackupExchangeTest uses upstream's, and keys of API v2. */
class BackupTest {
    private static final int KEYS = 12;
    private static final RangeRequest ALL =
            RangeRequest.newBuilder().setKey(utf8("\0")).setRangeEnd(utf8("\0")).build();
    private static final MemberListRequest MEMBERS = MemberListRequest.getDefaultInstance();

    @TempDir Path folder;
    private Place source;
    private Place copy;

    @BeforeEach
    void choosePlaces() {
        source = Place.cluster(folder.resolve("source"), 1).getFirst();
        copy = source.in(folder.resolve("copy"));
    }

    private void backup(boolean withV3) {
        Backup.run(
                new Backup.Plan(
                        source.data(), Optional.empty(), copy.data(), Optional.empty(), withV3),
                Log.none());
    }

    private static void write(Hand hand) {
        for (int i = 0; i < KEYS; i++) {
            hand.put("key" + i, utf8("value" + i), 0);
        }
    }

    @ParameterizedTest
    @CsvSource({"3.5, true, 10000", "3.5, false, 5", "3.7, true, 5"})
    void aCopyStartsAsANewClusterOfOne(String version, boolean withV3, int snapshotCount)
            throws IOException {
        ServerProgram program = ServerProgram.ours(version);
        MemberListResponse old;
        try (Server server = Server.start(program, source, "--snapshot-count=" + snapshotCount);
                Hand hand = server.hand()) {
            String peer = "http://127.0.0.1:" + TestPorts.take(1).getFirst();
            hand.cluster()
                    .memberAdd(
                            MemberAddRequest.newBuilder()
                                    .addPeerURLs(peer)
                                    .setIsLearner(true)
                                    .build());
            write(hand);
            old = hand.cluster().memberList(MEMBERS);
        }
        backup(withV3);
        assertThat(Permissions.isPrivate(copy.database())).isTrue();
        try (Server server = Server.start(program, copy, "--force-new-cluster");
                Hand hand = server.hand()) {
            assertThat(hand.kv().range(ALL).getKvsList())
                    .hasSize(withV3 ? KEYS : 0)
                    .allMatch(pair -> pair.getVersion() == 1);
            MemberListResponse now = hand.cluster().memberList(MEMBERS);
            assertThat(now.getMembersList()).hasSize(1);
            assertThat(now.getMembers(0).getID())
                    .isEqualTo(now.getHeader().getMemberId())
                    .isNotEqualTo(old.getHeader().getMemberId());
            assertThat(now.getHeader().getClusterId()).isNotEqualTo(old.getHeader().getClusterId());
        }
    }

    @Test
    void theDatabaseIsCopiedOnlyAfterTheMemberHasStopped() {
        try (Server server = Server.start(ServerProgram.ours("3.5"), source, "--snapshot-count=5");
                Hand hand = server.hand()) {
            write(hand);
            assertThatThrownBy(() -> backup(true))
                    .isInstanceOf(ExitException.class)
                    .hasMessageContaining("stop the member, or use `etcdctl snapshot save`");
        }
        backup(true);
        assertThat(copy.database()).isNotEmptyFile();
    }

    @Test
    void aMissingLogAndAnEarlierBackupAreRefused() {
        assertThatThrownBy(() -> backup(true))
                .hasMessageEndingWith(
                        "contains no write-ahead log; name its directory with --wal-dir");
        assertThat(copy.data()).doesNotExist();

        Path wal = folder.resolve("wal");
        Path copiedWal = folder.resolve("copied/wal");
        Server.start(ServerProgram.ours("3.5"), source, "--wal-dir=" + wal).close();
        Backup.Plan first =
                new Backup.Plan(
                        source.data(), Optional.of(wal), copy.data(), Optional.of(copiedWal), true);
        Backup.run(first, Log.none());
        assertThatThrownBy(() -> Backup.run(first, Log.none()))
                .hasMessageEndingWith("is not empty; choose a new directory for the backup");
        Backup.Plan sameWal =
                new Backup.Plan(
                        source.data(),
                        Optional.of(wal),
                        folder.resolve("other"),
                        Optional.of(copiedWal),
                        true);
        assertThatThrownBy(() -> Backup.run(sameWal, Log.none()))
                .hasMessage(
                        copiedWal
                                + " already contains a write-ahead log; choose another directory");
    }
}
