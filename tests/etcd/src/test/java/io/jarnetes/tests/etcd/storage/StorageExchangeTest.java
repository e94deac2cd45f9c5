package io.jarnetes.tests.etcd.storage;

import static io.jarnetes.etcd.server.start.Hand.utf8;
import static io.jarnetes.etcd.server.start.ServerProgram.theirs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.etcd.ctl.exchange.Tool;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.mvccpb.KeyValue;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.server.start.Hand;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.storage.bbolt.Db;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.FileLockedException;
import io.jarnetes.etcd.storage.snap.Snapshotter;
import io.jarnetes.etcd.storage.wal.Wal;
import io.jarnetes.etcd.storage.wal.WalContents;
import io.jarnetes.etcd.storage.wal.WalOptions;
import io.jarnetes.etcd.storage.wal.WalSnapshot;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Data directories of upstream's etcd, read and written by this module. */
@Tag("etcd")
class StorageExchangeTest {
    private static final Options AT_ONCE = Options.DEFAULTS.withLockTimeout(Duration.ZERO);
    private static final int PUTS = 250;

    @TempDir Path scratch;
    private final Disk disk = Disk.real();

    /** Writes enough for several snapshots; returns the member's contents afterwards. */
    private static List<KeyValue> fill(Server peer) {
        try (Hand hand = peer.hand()) {
            for (int i = 0; i < PUTS; i++) {
                hand.put("key" + i % 40, utf8("value".repeat(1 + i % 300) + i), 0);
                if (i % 17 == 0) {
                    var delete = DeleteRangeRequest.newBuilder().setKey(utf8("key" + i % 13));
                    hand.kv().deleteRange(delete.build());
                }
            }
        }
        put(peer, "large", "x".repeat(100_000));
        return everything(peer);
    }

    private static void put(Server peer, String key, String value) {
        try (Hand hand = peer.hand()) {
            hand.put(key, utf8(value), 0);
        }
    }

    private static List<KeyValue> everything(Server peer) {
        var all = RangeRequest.newBuilder().setKey(utf8("\0")).setRangeEnd(utf8("\0"));
        try (Hand hand = peer.hand()) {
            return hand.kv().range(all.build()).getKvsList();
        }
    }

    /** Whether the process has a file open, according to /proc. */
    private static boolean hasOpen(Server peer, Path file) throws IOException {
        Path real = file.toRealPath();
        try (Stream<Path> open = Files.list(Path.of("/proc", "" + peer.process().pid(), "fd"))) {
            for (Path each : open.toList()) {
                if (Files.readSymbolicLink(each).equals(real)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Everything that a starting member reads: snapshot, log and database. */
    private record Directory(List<WalSnapshot> known, Snapshot snapshot, WalContents contents) {
        static Directory read(Disk disk, Path data) {
            Path wal = data.resolve("member/wal");
            List<WalSnapshot> known = Wal.validSnapshots(disk, wal);
            Snapshot snapshot =
                    new Snapshotter(disk, data.resolve("member/snap"))
                            .loadNewestAvailable(known)
                            .orElse(Snapshot.EMPTY);
            WalSnapshot from =
                    known.stream()
                            .filter(s -> s.index() == snapshot.metadata().index())
                            .findFirst()
                            .orElseThrow();
            return new Directory(known, snapshot, Wal.read(disk, wal, from));
        }
    }

    @ParameterizedTest
    @CsvSource({"3.4.23,false", "3.5.16,true", "3.5.30,false", "3.5.30,true"})
    void upstreamStartsOnItsDataAfterWeRewroteIt(String version, boolean kill) throws Exception {
        Path data = scratch.resolve("data");
        List<KeyValue> before;
        try (Server peer = Server.start(theirs(version), Place.at(data), "--snapshot-count=50")) {
            before = fill(peer);
            peer.end(kill);
        }
        Directory read = Directory.read(disk, data);
        assertThat(read.snapshot().metadata().index()).isGreaterThan(100);
        assertThat(read.contents().entries()).isNotEmpty();
        assertThat(new String(read.snapshot().data(), StandardCharsets.UTF_8))
                .contains("raftAttributes");

        Path copy = scratch.resolve("copy");
        rewrite(read, data, copy);
        for (Path started : List.of(data, copy)) {
            try (Server peer = Server.start(theirs(version), Place.at(started))) {
                assertThat(everything(peer)).isEqualTo(before);
                put(peer, "after", "restart");
            }
        }
    }

    /** Writes a copy of the directory in which this module has created each file. */
    private void rewrite(Directory read, Path data, Path copy) {
        Path snap = copy.resolve("member/snap");
        disk.createDirectories(snap);
        new Snapshotter(disk, snap).save(read.snapshot());
        List<Entry> entries = read.contents().entries();
        WalContents contents = read.contents();
        try (Wal wal =
                Wal.create(
                        disk,
                        copy.resolve("member/wal"),
                        contents.metadata(),
                        new WalOptions(100_000, false))) {
            WalSnapshot from =
                    new WalSnapshot(
                            read.snapshot().metadata().index(),
                            read.snapshot().metadata().term(),
                            read.snapshot().metadata().confState());
            wal.saveSnapshot(from);
            entries.forEach(entry -> wal.save(contents.hardState(), List.of(entry)));
        }
        try (Db db = Db.open(disk, data.resolve("member/snap/db"), AT_ONCE);
                Db target = Db.open(disk, snap.resolve("db"), AT_ONCE)) {
            assertThat(db.check()).isEmpty();
            Db.compact(db, target);
            assertThat(target.check()).isEmpty();
            // Also make a small change to upstream's own file; upstream must be able to start on
            // it.
            db.update(tx -> tx.createBucketIfNotExists("test".getBytes(StandardCharsets.UTF_8)));
            assertThat(db.check()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.5.16", "3.5.30"})
    void neitherOpensALockedDatabase(String version) throws Exception {
        Path data = scratch.resolve("data");
        Path file = data.resolve("member/snap/db");
        Path wal = data.resolve("member/wal");
        try (Server peer = Server.start(theirs(version), Place.at(data))) {
            assertThatThrownBy(() -> Db.open(disk, file, AT_ONCE))
                    .isInstanceOf(FileLockedException.class);
            assertThatThrownBy(() -> Db.open(disk, file, AT_ONCE.withReadOnly(true)))
                    .isInstanceOf(FileLockedException.class);
            assertThatThrownBy(
                            () -> Wal.open(disk, wal, WalSnapshot.BEGINNING, WalOptions.DEFAULTS))
                    .isInstanceOf(FileLockedException.class);
            put(peer, "still", "alive");
            peer.end(false);
        }
        try (Wal held = Wal.open(disk, wal, WalSnapshot.BEGINNING, WalOptions.DEFAULTS).wal()) {
            held.sync();
            try (Server peer = Server.launch(theirs(version), Place.at(data))) {
                peer.until("its refusal", () -> peer.log().contains("file already locked"));
            }
        }
        Db held = Db.open(disk, file, AT_ONCE);
        try (Server peer = Server.launch(theirs(version), Place.at(data))) {
            // Upstream waits for the lock, and logs that only after ten seconds.
            try (held) {
                Eventually.until("etcd to reach the database", () -> hasOpen(peer, file));
                assertThat(peer.serves()).isFalse();
            }
            peer.awaitServing();
            assertThat(everything(peer)).extracting(KeyValue::getKey).contains(utf8("still"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.5.30"})
    void upstreamAcceptsOurSnapshot(String version) throws Exception {
        Path data = scratch.resolve("data");
        List<KeyValue> before;
        try (Server peer = Server.start(theirs(version), Place.at(data))) {
            before = fill(peer);
            peer.end(false);
        }
        Path saved = scratch.resolve("saved.db");
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        try (Db db = Db.open(disk, data.resolve("member/snap/db"), AT_ONCE);
                OutputStream out =
                        Channels.newOutputStream(
                                FileChannel.open(
                                        saved,
                                        StandardOpenOption.CREATE,
                                        StandardOpenOption.WRITE));
                OutputStream digesting = new DigestOutputStream(out, digest)) {
            long size = db.view(tx -> tx.writeTo(Channels.newChannel(digesting)));
            assertThat(size).isEqualTo(db.stats().sizeBytes());
        }
        Files.write(saved, digest.digest(), StandardOpenOption.APPEND);
        String status =
                Tool.theirs(
                                version,
                                "etcdutl",
                                "snapshot",
                                "status",
                                saved.toString(),
                                "-w",
                                "json")
                        .ok()
                        .out();
        assertThat(status).contains("\"totalKey\"");
        Path restored = scratch.resolve("restored");
        Tool.theirs(
                        version,
                        "etcdutl",
                        "snapshot",
                        "restore",
                        saved.toString(),
                        "--name=a",
                        "--initial-cluster=a=http://127.0.0.1:1",
                        "--initial-advertise-peer-urls=http://127.0.0.1:1",
                        "--data-dir=" + restored)
                .ok();
        Directory read = Directory.read(disk, restored);
        assertThat(read.snapshot().metadata().index()).isPositive();
        try (Db db = Db.open(disk, restored.resolve("member/snap/db"), AT_ONCE)) {
            assertThat(db.check()).isEmpty();
        }
        try (Server peer = Server.start(theirs(version), Place.at(restored))) {
            assertThat(everything(peer)).isEqualTo(before);
        }
    }
}
