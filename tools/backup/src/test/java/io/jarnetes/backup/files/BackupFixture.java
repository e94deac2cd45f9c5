package io.jarnetes.backup.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.jarnetes.backup.InspectException;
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
import io.jarnetes.text.Digests;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Writes small backups, and checks that opening them leaves no files. */
abstract class BackupFixture {
    static final String FIRST = "/kubernetes.io/namespaces/default";

    final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @TempDir Path dir;
    @TempDir Path temporary;
    Invocation invocation;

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
    static Backend database(Path file, int voters) throws IOException {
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
        backend.applied(1, 2);
        backend.commit();
        return backend;
    }

    byte[] snapshot() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Backend backend = database(dir.resolve("db"), 1);
                Backend.Snapshot pages = backend.snapshot()) {
            pages.writeTo(Channels.newChannel(bytes));
        }
        bytes.write(Digests.sha256().digest(bytes.toByteArray()));
        return bytes.toByteArray();
    }

    /** Its log has the entries 1 to 4, of which each writes a key with its number. */
    Path member(String name, int voters, long commit) throws IOException {
        Path member = dir.resolve(name).resolve("member");
        database(member.resolve("snap/db"), voters).close();
        try (Wal wal =
                Wal.create(
                        Disk.real(),
                        member.resolve("wal"),
                        new byte[1],
                        new WalOptions(1 << 16, true))) {
            wal.save(
                    new HardState(2, 1, commit),
                    LongStream.rangeClosed(1, 4).mapToObj(BackupFixture::put).toList());
        }
        return dir.resolve(name);
    }

    static Entry put(long index) {
        var request =
                InternalRaftRequest.newBuilder()
                        .setHeader(RequestHeader.newBuilder().setID(index))
                        .setPut(
                                PutRequest.newBuilder()
                                        .setKey(ByteString.copyFromUtf8("" + index)));
        return new Entry(EntryType.NORMAL, 2, index, request.build().toByteArray());
    }

    static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(bytes);
        }
        return packed.toByteArray();
    }

    static byte[] zip(Map<String, byte[]> entries) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(packed)) {
            for (var entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue());
            }
        }
        return packed.toByteArray();
    }

    Path file(byte[] bytes) throws IOException {
        return Files.write(dir.resolve("backup"), bytes);
    }

    List<String> keys(Path source) {
        List<String> keys = new ArrayList<>();
        try (Backup backup = Backup.open(source, null, invocation)) {
            backup.store().values("", "", 0, pair -> keys.add(pair.key()));
        }
        return keys;
    }

    void assertRefused(Path source, String cause) {
        assertThatThrownBy(() -> keys(source))
                .isInstanceOf(InspectException.class)
                .hasMessageContaining(cause)
                .hasMessageNotContaining("\n");
    }

    static byte[] flipped(byte[] bytes, int at) {
        byte[] copy = bytes.clone();
        copy[at] ^= 1;
        return copy;
    }
}
