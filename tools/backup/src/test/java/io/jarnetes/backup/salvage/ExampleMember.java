package io.jarnetes.backup.salvage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.etcdserverpb.Metadata;
import io.jarnetes.etcd.proto.etcdserverpb.RequestHeader;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.server.apply.LogReplay;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import io.jarnetes.etcd.storage.mvcc.RangeOptions;
import io.jarnetes.etcd.storage.mvcc.kv.KeyRange;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValue;
import io.jarnetes.etcd.storage.wal.Wal;
import io.jarnetes.etcd.storage.wal.WalOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Applies requests with etcd's own applier, and makes a member's files of them. */
final class ExampleMember implements AutoCloseable {
    final Backend backend;
    final Mvcc store;
    final List<Entry> entries = new ArrayList<>();

    private final Path dir;
    private final Lessor lessor;
    private final List<SalvagedStore> opened = new ArrayList<>();
    private int files;

    ExampleMember(Path dir, int pageSize) {
        this.dir = dir;
        Options options = Options.DEFAULTS.withSizes(pageSize, 0, 1 << 20);
        backend = Backend.open(Disk.real(), dir.resolve("db"), options, BackendOptions.defaults());
        lessor = Lessor.open(backend, 1, () -> 0);
        store = Mvcc.open(backend, lessor);
    }

    static Entry entry(long term, long index, InternalRaftRequest request) {
        RequestHeader header = RequestHeader.newBuilder().setID(index).build();
        byte[] data = request.toBuilder().setHeader(header).build().toByteArray();
        return new Entry(EntryType.NORMAL, term, index, data);
    }

    void apply(InternalRaftRequest... requests) {
        for (InternalRaftRequest request : requests) {
            entries.add(entry(2, entries.size() + 1L, request));
            new LogReplay(List.of(entries.getLast()), 0).applyTo(backend, store, lessor);
        }
    }

    long revision(String key) {
        return store
                .range(KeyRange.of(key.getBytes(ISO_8859_1)), RangeOptions.LATEST)
                .kvs()
                .stream()
                .mapToLong(KeyValue::modRevision)
                .sum();
    }

    /** Creates or updates a key as Kubernetes does. */
    void save(String key, String value) {
        apply(Requests.when(key, revision(key), Requests.put(key, value)));
    }

    void remove(String key) {
        apply(Requests.when(key, revision(key), Requests.delete(key, "")));
    }

    /** The file after a compaction and a defragmentation. */
    byte[] withoutHistory() throws IOException {
        store.compact(store.revision());
        while (store.finishedCompactRevision() < store.revision()) {
            backend.commit();
            store.compactStep();
        }
        backend.commit();
        backend.defrag();
        return bytes();
    }

    byte[] bytes() throws IOException {
        backend.commit();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Backend.Snapshot pages = backend.snapshot()) {
            pages.writeTo(Channels.newChannel(bytes));
        }
        return bytes.toByteArray();
    }

    Path file(byte[] bytes) throws IOException {
        return Files.write(dir.resolve("db" + files++), bytes);
    }

    /** A WAL of committed entries, without the first ones. */
    Path wal(int purged) {
        return wal(wal ->
                entries.stream()
                        .skip(purged)
                        .forEach(entry ->
                                wal.save(new HardState(2, 0, entry.index()), List.of(entry))));
    }

    Path wal(Consumer<Wal> writer) {
        return walOfCluster(1, writer);
    }

    Path walOfCluster(long id, Consumer<Wal> writer) {
        byte[] metadata = Metadata.newBuilder().setNodeID(1).setClusterID(id).build().toByteArray();
        Path folder = dir.resolve("wal" + files++);
        try (Wal wal = Wal.create(Disk.real(), folder, metadata, new WalOptions(8192, true))) {
            writer.accept(wal);
        }
        return folder;
    }

    SalvagedStore salvage(byte @Nullable [] database, @Nullable Path wal) throws IOException {
        return salvage(
                List.of(new SalvagedStore.Member(database == null ? null : file(database), wal)));
    }

    SalvagedStore salvage(List<SalvagedStore.Member> members) {
        Progress silent =
                new Progress() {
                    @Override
                    public void begin(String what) {}

                    @Override
                    public void reached(long done, long total) {}
                };
        opened.add(SalvagedStore.open(members, silent));
        return opened.getLast();
    }

    /** A line for each write: the revision, the value's first word, and the provenance. */
    static List<String> history(SalvagedStore store, String key) {
        List<String> lines = new ArrayList<>();
        store.history(
                key,
                pair -> {
                    Provenance from = store.provenance(pair);
                    byte[] value = pair.value();
                    lines.add(
                            "%s %s %s%s%s%s"
                                    .formatted(
                                            from.revisionKnown()
                                                    ? Long.toString(pair.revision())
                                                    : "~",
                                            value == null
                                                    ? "deleted"
                                                    : new String(value, ISO_8859_1)
                                                            .split(" ", 2)[0],
                                            from.origin(),
                                            from.certain() ? "" : " " + from.doubt(),
                                            from.mayBeOutdated() ? " outdated?" : "",
                                            from.mayBeDeleted() ? " deleted?" : ""));
                });
        return lines;
    }

    static int find(byte[] file, String text) {
        int at = new String(file, ISO_8859_1).indexOf(text);
        assertThat(at).isNotNegative();
        return at;
    }

    @Override
    public void close() {
        opened.forEach(SalvagedStore::close);
        backend.close();
    }
}
