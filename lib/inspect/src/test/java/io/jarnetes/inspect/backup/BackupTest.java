package io.jarnetes.inspect.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.jarnetes.base.Invocation;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RequestHeader;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import io.jarnetes.etcd.storage.wal.Wal;
import io.jarnetes.etcd.storage.wal.WalOptions;
import io.jarnetes.inspect.InspectException;
import io.jarnetes.inspect.TemporaryFolder;
import io.jarnetes.os.Folders;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.text.Digests;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupTest {
    private static final String FIRST = "/kubernetes.io/namespaces/default";

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @TempDir Path dir;
    @TempDir Path temporary;
    private Invocation invocation;

    @BeforeEach
    void invoke() {
        PrintStream out = new PrintStream(printed, true, UTF_8);
        invocation =
                new Invocation(
                        List.of(),
                        Map.of("TMPDIR", temporary.toString()),
                        out,
                        out,
                        new CompletableFuture<>());
    }

    @AfterEach
    void nothingIsLeft() {
        assertThat(temporary).isEmptyDirectory();
    }

    /**
     * A database that has applied entry 1, with three revisions of one key, the first compacted.
     */
    private static Backend database(Path file, int voters) throws IOException {
        Files.createDirectories(file.getParent());
        Backend backend =
                Backend.open(
                        Disk.real(),
                        file,
                        Options.DEFAULTS.withSizes(4096, 0, 1 << 20),
                        BackendOptions.defaults());
        RaftCluster cluster = RaftCluster.open(backend, 1, 1, 1);
        LongStream.rangeClosed(1, voters).forEach(id -> cluster.addMember(new Member(id)));
        Mvcc store = Mvcc.open(backend, Lessor.open(backend, 1, System::nanoTime));
        List.of("a", "b", "c")
                .forEach(value -> store.put(FIRST.getBytes(UTF_8), value.getBytes(UTF_8), 0));
        store.compact(3);
        backend.applied(1, 1);
        backend.commit();
        return backend;
    }

    private byte[] snapshot() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Backend backend = database(dir.resolve("db"), 1);
                Backend.Snapshot pages = backend.snapshot()) {
            pages.writeTo(Channels.newChannel(bytes));
        }
        bytes.write(Digests.sha256().digest(bytes.toByteArray()));
        return bytes.toByteArray();
    }

    /** Its log has the entries 1 to 4, of which each writes a key with its number. */
    private Path member(String name, int voters, long commit) throws IOException {
        Path member = dir.resolve(name).resolve("member");
        database(member.resolve("snap/db"), voters).close();
        try (Wal wal =
                Wal.create(
                        Disk.real(),
                        member.resolve("wal"),
                        new byte[1],
                        new WalOptions(1 << 16, true))) {
            wal.save(
                    new HardState(1, 1, commit),
                    LongStream.rangeClosed(1, 4).mapToObj(BackupTest::put).toList());
        }
        return dir.resolve(name);
    }

    private static Entry put(long index) {
        var request =
                InternalRaftRequest.newBuilder()
                        .setHeader(RequestHeader.newBuilder().setID(index))
                        .setPut(
                                PutRequest.newBuilder()
                                        .setKey(ByteString.copyFromUtf8("" + index)));
        return new Entry(EntryType.NORMAL, 1, index, request.build().toByteArray());
    }

    private static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(bytes);
        }
        return packed.toByteArray();
    }

    private static byte[] zip(Map<String, byte[]> entries) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(packed)) {
            for (var entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue());
            }
        }
        return packed.toByteArray();
    }

    private Path file(byte[] bytes) throws IOException {
        return Files.write(dir.resolve("backup"), bytes);
    }

    private List<String> keys(Path source) {
        List<String> keys = new ArrayList<>();
        try (Backup backup = Backup.open(source, null, invocation)) {
            backup.store().values("", "", 0, pair -> keys.add(pair.key()));
        }
        return keys;
    }

    private void assertRefused(Path source, String cause) {
        assertThatThrownBy(() -> keys(source))
                .isInstanceOf(InspectException.class)
                .hasMessageContaining(cause)
                .hasMessageNotContaining("\n");
    }

    private static byte[] flipped(byte[] bytes, int at) {
        byte[] copy = bytes.clone();
        copy[at] ^= 1;
        return copy;
    }

    @Test
    void aSnapshotOpensInAllItsForms() throws IOException {
        byte[] snapshot = snapshot();
        assertThat(keys(dir.resolve("db"))).containsExactly(FIRST);
        for (byte[] form :
                List.of(
                        snapshot,
                        gzip(snapshot),
                        zip(Map.of("../on-demand-node-1", snapshot, "notes", new byte[9])))) {
            assertThat(keys(file(form))).containsExactly(FIRST);
            assertThat(dir.resolve("backup")).hasBinaryContent(form);
        }
    }

    @Test
    void aSavedClusterBringsItsKeys() throws IOException {
        Path saved =
                file(zip(Map.of("etcd.db", snapshot(), "encryption.yaml", "keys".getBytes(UTF_8))));
        try (Backup backup = Backup.open(saved, null, invocation)) {
            assertThat(Objects.requireNonNull(backup.encryption()))
                    .hasContent("keys")
                    .startsWith(temporary);
        }
    }

    @Test
    void thePrefixIsFoundAndRevisionsAreChecked() throws IOException {
        try (Backup backup = Backup.open(file(snapshot()), null, invocation)) {
            assertThat(KeyPrefix.find(backup.store(), 0)).isEqualTo("/kubernetes.io");
            assertThat(Revisions.require(backup.store(), 0)).isEqualTo(4);
            assertThat(Revisions.require(backup.store(), 3)).isEqualTo(3);
            assertThatThrownBy(() -> Revisions.require(backup.store(), 2))
                    .hasMessageContainingAll("compacted", "3 to 4");
            assertThatThrownBy(() -> Revisions.require(backup.store(), 5))
                    .hasMessageContaining("future");
        }
    }

    @Test
    void aDataDirectoryIncludesTheCommittedEntriesOfItsLog() throws IOException {
        Path member = member("one-of-three", 3, 3);
        byte[] before = Files.readAllBytes(member.resolve("member/snap/db"));
        assertThat(keys(member)).containsExactly(FIRST, "2", "3");
        assertThat(member.resolve("member/snap/db")).hasBinaryContent(before);
        assertThat(keys(member("alone", 1, 3))).containsExactly(FIRST, "2", "3", "4");

        Folders.delete(member.resolve("member/wal"));
        assertRefused(member, "to open the database without its last entries");
    }

    @Test
    void ofTheMembersOfUpTheOneThatKnowsMostIsRead() throws IOException {
        member("up/etcd-1", 3, 2);
        member("up/etcd-2", 3, 3);
        member("up/etcd-3", 3, 1);
        assertThat(keys(dir.resolve("up"))).containsExactly(FIRST, "2", "3");
    }

    @Test
    void badInputGetsOneSentenceWithTheCause() throws IOException {
        byte[] snapshot = snapshot();
        byte[] zip = zip(Map.of("a", snapshot));
        byte[] sqlite = "SQLite format 3\0".getBytes(UTF_8);
        for (byte[] whole : List.of(snapshot, gzip(snapshot), zip)) {
            assertRefused(file(Arrays.copyOf(whole, whole.length - 5)), "is cut short");
            assertRefused(file(Arrays.copyOf(whole, 100)), "is cut short");
        }
        assertRefused(file(Arrays.copyOf(snapshot, 8192)), "is cut short");
        assertRefused(file(flipped(snapshot, snapshot.length - 100)), "SHA-256");
        assertRefused(file(flipped(gzip(snapshot), gzip(snapshot).length - 6)), "is damaged");
        byte[] pages = Arrays.copyOf(snapshot, snapshot.length - 32);
        Arrays.fill(pages, 8192, pages.length, (byte) 0x1b);
        assertRefused(file(pages), "is damaged");
        assertRefused(file(new byte[0]), "is empty");
        assertRefused(file(sqlite), "SQLite");
        assertRefused(file(zip(Map.of("state.db", sqlite))), "SQLite");
        assertRefused(file(gzip(new byte[1 << 20])), "is not a backup of etcd");
        assertRefused(
                file(gzip(ByteBuffer.allocate(512).put(257, "ustar  ".getBytes(UTF_8)).array())),
                "tar archive");
        assertRefused(file(zip(Map.of("a", snapshot, "b", snapshot))), "holds 2 backups");
        assertRefused(temporary, "holds neither a snapshot");
        assertRefused(dir.resolve("nothing"), "no such file");
    }

    @Test
    void theDatabaseOfARunningMemberIsRefused() throws IOException {
        try (Backend _ = database(dir.resolve("db"), 1)) {
            assertRefused(dir.resolve("db"), "in use by a running etcd");
        }
    }

    @Test
    void unpackingHasALimit() throws IOException {
        byte[] large = Arrays.copyOf(snapshot(), 2 << 20);
        for (byte[] packed : List.of(gzip(large), zip(Map.of("a", large)))) {
            try (TemporaryFolder folder = new TemporaryFolder(invocation.env());
                    Steps steps = new Steps(invocation)) {
                Unpacker unpacker = new Unpacker(new Contents("a"), folder, steps, false, 1 << 20);
                assertThatThrownBy(() -> unpacker.file("a", file(packed), true))
                        .hasMessageContaining("more than the limit of 1 MiB");
            }
        }
    }

    @Test
    void ctrlCEndsTheUnpacking() throws IOException {
        Path packed = file(gzip(snapshot()));
        invocation.stop().complete(null);
        assertRefused(packed, "interrupted");
    }

    @Test
    void aLongStepShowsItsProgress() {
        try (Steps steps = new Steps(invocation, Duration.ofMillis(1))) {
            steps.expect(1 << 30);
            steps.begin("Unpacking");
            steps.reached(1 << 28, 1 << 30);
            Eventually.until("a report", () -> printed.toString(UTF_8).contains("Unpacking: 25%"));
        }
    }
}
