package io.jarnetes.tests.simulation.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.sun.management.ThreadMXBean;
import io.jarnetes.etcd.storage.alarm.AlarmStore;
import io.jarnetes.etcd.storage.auth.AuthStore;
import io.jarnetes.etcd.storage.auth.TokenProviders;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.bbolt.Db;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.CorruptFileException;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.DiskException;
import io.jarnetes.etcd.storage.disk.DiskFile;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import io.jarnetes.etcd.storage.snap.Snapshotter;
import io.jarnetes.etcd.storage.wal.Wal;
import io.jarnetes.etcd.storage.wal.WalOptions;
import io.jarnetes.etcd.storage.wal.WalSnapshot;
import io.jarnetes.tests.support.Seeds;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts a member on a directory in which one file is truncated, damaged or from another program.
 * The start must either work, or fail with an error that names the file, the offset and what to do.
 * It must not hang, must not allocate memory for sizes that a damaged file claims, and must leave
 * every file unchanged.
 */
class BadInputTest {
    private static final int CASES = 40;
    private static final Duration LONGEST = Duration.ofSeconds(20);
    // A start on the undamaged directory allocates a tenth of this.
    private static final long MOST_ALLOCATED_BYTES = 64L << 20;
    private static final long SPARSE_BYTES = 700L << 20;
    private static final byte[] PICTURE =
            HexFormat.of().parseHex("89504e470d0a1a0a0000000d49484452000000010000000108060000");
    private static final MiniMember.Sizes SIZES =
            new MiniMember.Sizes(
                    new WalOptions(60_000, true),
                    Options.DEFAULTS
                            .withSizes(4096, 64 << 10, 256 << 10)
                            .withNoSync(true)
                            .withLockTimeout(Duration.ZERO));

    @TempDir Path folder;
    private final List<DiskFile> opened = new ArrayList<>();
    private final Disk disk =
            (Disk)
                    Proxy.newProxyInstance(
                            Disk.class.getClassLoader(),
                            new Class<?>[] {Disk.class},
                            (_, method, args) -> onRealDisk(method, args));
    private final Map<String, byte[]> good = new HashMap<>();

    /**
     * Writes the files of a member that uses every kind of record and has just received a snapshot.
     */
    @BeforeEach
    void write() throws IOException {
        Path data = folder.resolve("good");
        try (MiniMember member = MiniMember.open(disk, data, SIZES, Scenario.Plant.NONE)) {
            member.append(250);
            member.apply();
            RaftCluster cluster = RaftCluster.open(member.backend(), 1, 1, 1);
            cluster.addMember(new Member(1, "a", List.of("http://a"), List.of("http://b"), false));
            AlarmStore.open(member.backend()).activate(1, AlarmStore.AlarmType.NOSPACE);
            auth(member.backend()).userAdd("alice", "", "aGFzaA==", false);
            member.snapshot(5);
            for (int i = 0; i < 5; i++) {
                member.append(20);
            }
            member.apply();
            member.backend().commit();
        }
        Path ahead = folder.resolve("leader");
        try (MiniMember member = MiniMember.open(disk, data, SIZES, Scenario.Plant.NONE);
                MiniMember leader = MiniMember.open(disk, ahead, SIZES, Scenario.Plant.NONE)) {
            leader.append(400);
            leader.apply();
            leader.backend().commit();
            member.receiveFile(leader, 1);
            member.append(20);
        }
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                good.put(
                        data.relativize(file).toString().replace('\\', '/'),
                        Files.readAllBytes(file));
            }
        }
        assertThat(good.keySet())
                .anyMatch(name -> name.endsWith(".snap"))
                .anyMatch(name -> name.endsWith(".snap.db"))
                .contains("snap/db");
        assertThat(good.keySet().stream().filter(n -> n.endsWith(".wal")).count()).isGreaterThan(2);
    }

    private Object onRealDisk(Method method, Object[] args) throws Throwable {
        try {
            Object result = method.invoke(Disk.real(), args);
            if (result instanceof DiskFile file) {
                opened.add(file);
            }
            return result;
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    /** A {@link MiniMember} that fails to start leaves files open, which Windows can't delete. */
    @AfterEach
    void closeFiles() {
        opened.forEach(DiskFile::close);
    }

    private static AuthStore auth(Backend backend) {
        var tokens = TokenProviders.parse("simple", 0, new Random(1), () -> 0, () -> 0);
        return AuthStore.open(backend, tokens, 4);
    }

    private Path copy(String name) {
        Path data = folder.resolve(name);
        good.forEach((file, bytes) -> put(data.resolve(file), bytes));
        return data;
    }

    private static void put(Path file, byte[] bytes) {
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, bytes);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Reads everything that a start reads. */
    private void start(Path data) {
        try (MiniMember member = MiniMember.open(disk, data, SIZES, Scenario.Plant.NONE)) {
            RaftCluster.open(member.backend(), 1, 1, 1);
            AlarmStore.open(member.backend());
            auth(member.backend());
            member.store().hashByRev(0);
        }
        try (Db db = Db.open(disk, data.resolve("snap/db"), SIZES.pages())) {
            db.check();
        }
    }

    /** Checks that the member either starts, or fails with a helpful error and unchanged files. */
    private void require(Path data, String what) {
        Map<String, byte[]> before = contents(data);
        DiskException refused =
                assertTimeoutPreemptively(
                        LONGEST,
                        () -> {
                            long allocated = allocated();
                            try {
                                start(data);
                                return null;
                            } catch (DiskException e) {
                                return e;
                            } finally {
                                assertThat(allocated() - allocated)
                                        .as("bytes allocated: " + what)
                                        .isLessThan(MOST_ALLOCATED_BYTES);
                            }
                        },
                        what);
        if (refused == null) {
            return;
        }
        assertThat(refused).as(what).hasMessageContaining(data.toString());
        if (refused instanceof CorruptFileException) {
            assertThat(refused).as(what).hasMessageMatching("(?s).* at offset \\d+: .*; .+");
        }
        Map<String, byte[]> after = contents(data);
        before.forEach((file, bytes) -> {
            // Like upstream, a start renames a damaged .snap file and keeps a copy of a log whose
            // tail it cuts off. A received database with valid pages replaces the old one before
            // its pairs are read.
            boolean taken = after.keySet().stream().noneMatch(name -> name.endsWith(".snap.db"));
            boolean kept =
                    Arrays.equals(after.get(file), bytes)
                            || Arrays.equals(after.get(file + ".broken"), bytes)
                            || taken && file.endsWith(".snap.db")
                            || taken && file.equals("snap/db");
            assertThat(kept).as("%s: %s is unchanged", what, file).isTrue();
        });
    }

    private static long allocated() {
        return ((ThreadMXBean) ManagementFactory.getThreadMXBean())
                .getCurrentThreadAllocatedBytes();
    }

    private static Map<String, byte[]> contents(Path data) {
        Map<String, byte[]> contents = new HashMap<>();
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(
                        data.relativize(file).toString().replace('\\', '/'),
                        Files.readAllBytes(file));
            }
            return contents;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @TestFactory
    @Tag("slow")
    Stream<DynamicTest> damagedTruncatedAndForeignFiles() {
        return Seeds.of(
                12,
                seed -> {
                    Random random = new Random(seed);
                    List<String> names = good.keySet().stream().sorted().toList();
                    for (int i = 0; i < CASES; i++) {
                        String name = names.get(random.nextInt(names.size()));
                        Path data = copy("seed" + seed + "-" + i);
                        byte[] bad = spoil(name, random);
                        put(data.resolve(name), bad);
                        require(data, "seed " + seed + ", case " + i + ", " + name);
                    }
                });
    }

    private byte[] spoil(String name, Random random) {
        byte[] bytes = good.get(name).clone();
        switch (random.nextInt(8)) {
            case 0 -> bytes = Arrays.copyOf(bytes, random.nextInt(bytes.length));
            case 1 -> random.nextBytes(bytes);
            case 2 -> {
                int from = random.nextInt(bytes.length);
                Arrays.fill(bytes, from, Math.min(bytes.length, from + 4096), (byte) 0);
            }
            case 3 -> {
                List<byte[]> others = good.values().stream().filter(b -> b.length > 0).toList();
                bytes = others.get(random.nextInt(others.size()));
            }
            case 4 -> bytes = Arrays.copyOf(PICTURE, PICTURE.length + random.nextInt(9000));
            default -> {
                for (int i = random.nextInt(4); i >= 0; i--) {
                    // Mostly near the beginning of a page or record, where sizes and offsets are
                    // stored.
                    int page = random.nextInt(bytes.length / 512 + 1) * 512;
                    int at = page + random.nextInt(random.nextBoolean() ? 64 : 512);
                    bytes[Math.min(at, bytes.length - 1)] ^= (byte) (1 << random.nextInt(8));
                }
            }
        }
        return bytes;
    }

    /** Replaces every pair of every bucket, one at a time, with something invalid. */
    @Test
    void pairsThatDoNotBelongInTheirBucket() {
        byte[] noise = {(byte) 0xff, 0x0f, 7};
        for (var bucket : io.jarnetes.etcd.storage.backend.Bucket.values()) {
            Path data = copy("pair-" + bucket.diskName());
            try (Db db = Db.open(disk, data.resolve("snap/db"), SIZES.pages())) {
                db.update(tx -> {
                    var pairs = tx.bucket(bucket.diskNameBytes());
                    byte[] name = "consistent_index".getBytes(StandardCharsets.US_ASCII);
                    var cursor = pairs.cursor();
                    boolean meta = bucket == io.jarnetes.etcd.storage.backend.Bucket.META;
                    pairs.put(meta || !cursor.first() ? name : cursor.keyBytes(), noise);
                    if (bucket == io.jarnetes.etcd.storage.backend.Bucket.ALARM) {
                        pairs.put(noise, new byte[0]);
                    }
                });
            }
            // Delete the received database, so that the start reads the present one.
            delete(data, ".snap.db");
            require(data, bucket.diskName());
        }
    }

    private static void delete(Path data, String ending) {
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(f -> f.toString().endsWith(ending)).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void anInvalidKeyValueIsReportedWithFileAndOffset() throws IOException {
        Path data = folder.resolve("named");
        byte[] sign = "a value that is easily found".getBytes(StandardCharsets.US_ASCII);
        try (MiniMember member = MiniMember.open(disk, data, SIZES, Scenario.Plant.NONE)) {
            member.store().put(new byte[] {'k'}, sign, 0);
            member.backend().commit();
        }
        Path db = data.resolve("snap/db");
        byte[] bytes = Files.readAllBytes(db);
        int at =
                new String(bytes, StandardCharsets.ISO_8859_1)
                        .indexOf(new String(sign, StandardCharsets.ISO_8859_1));
        // This is the value's length, which now exceeds the pair.
        bytes[at - 1] = 127;
        Files.write(db, bytes);
        int start = at - 11;
        assertThat(bytes[start]).as("the tag of the key").isEqualTo((byte) 0x0a);
        assertThatThrownBy(() -> start(data))
                .isInstanceOf(CorruptFileException.class)
                .hasMessageContaining(db + ": corrupt at offset " + start)
                .hasMessageContaining("isn't an mvccpb.KeyValue")
                .hasMessageContaining("restore");
        assertThat(Files.readAllBytes(db)).isEqualTo(bytes);
    }

    @Test
    void theBboltFileOfAnotherProgramIsNotChanged() throws IOException {
        Path path = folder.resolve("other");
        try (Db db = Db.open(disk, path, SIZES.pages())) {
            db.update(tx -> tx.createBucketIfNotExists(new byte[] {'x'}));
        }
        byte[] before = Files.readAllBytes(path);
        assertThatThrownBy(() ->
                        Backend.open(
                                disk,
                                path,
                                SIZES.pages(),
                                io.jarnetes.etcd.storage.backend.BackendOptions.defaults()))
                .isInstanceOf(CorruptFileException.class)
                .hasMessageContaining(path.toString())
                .hasMessageContaining("it has [x]")
                .hasMessageContaining("--data-dir");
        assertThat(Files.readAllBytes(path)).isEqualTo(before);
    }

    /** Sparse files of hundreds of megabytes that claim to be full of data. */
    @Test
    void damagedSizesDoNotAllocateMemory() throws IOException {
        for (String name : good.keySet()) {
            if (name.endsWith(".wal") && !name.endsWith("0000.wal")) {
                continue;
            }
            Path data = copy("large-" + name.replace('/', '-'));
            try (RandomAccessFile file = new RandomAccessFile(data.resolve(name).toFile(), "rw")) {
                if (name.endsWith(".wal")) {
                    // The second record claims most of the file.
                    file.seek(16);
                    file.writeLong(Long.reverseBytes(SPARSE_BYTES - 4096));
                }
                if (name.endsWith("db")) {
                    // Page 3 claims to overflow to the end of the file.
                    file.seek(3 * 4096 + 12);
                    file.writeInt(Integer.reverseBytes((int) (SPARSE_BYTES / 4096 - 8)));
                }
                file.setLength(SPARSE_BYTES);
            }
            assertTimeoutPreemptively(
                    LONGEST,
                    () -> {
                        long allocated = allocated();
                        try {
                            start(data);
                        } catch (DiskException e) {
                            assertThat(e).hasMessageContaining(data.toString());
                        }
                        assertThat(allocated() - allocated)
                                .as(name)
                                .isLessThan(MOST_ALLOCATED_BYTES);
                    });
        }
    }

    @Test
    void aDamagedDatabaseFromTheLeaderIsNotUsed() {
        Path data = copy("received");
        String name = good.keySet().stream().filter(n -> n.endsWith(".snap.db")).findAny().get();
        byte[] bad = Arrays.copyOf(good.get(name), good.get(name).length / 2);
        put(data.resolve(name), bad);
        assertThatThrownBy(() -> start(data))
                .isInstanceOf(CorruptFileException.class)
                .hasMessageContaining(data.resolve(name).toString())
                .hasMessageContaining("truncated");
        assertThat(data.resolve("snap/db")).hasBinaryContent(good.get("snap/db"));
        // The received database is older than its snapshot: the previous db with the new one's
        // name.
        put(data.resolve(name), good.get("snap/db"));
        assertThatThrownBy(() -> start(data))
                .hasMessageContaining("it holds entries up to")
                .hasMessageContaining("get the snapshot from its cluster again");
        assertThat(data.resolve("snap/db")).hasBinaryContent(good.get("snap/db"));
    }

    @Test
    void toolsOnlyRead() {
        Path data = copy("tools");
        Map<String, byte[]> before = contents(data);
        List<WalSnapshot> known = Wal.validSnapshots(disk, data.resolve("wal"));
        assertThat(known).isNotEmpty();
        Wal.read(disk, data.resolve("wal"), known.getLast());
        assertThat(new Snapshotter(disk, data.resolve("snap")).loadNewestAvailable(known))
                .isPresent();
        assertThat(contents(data).keySet()).isEqualTo(before.keySet());
        contents(data).forEach((name, bytes) -> assertThat(bytes).isEqualTo(before.get(name)));
    }
}
