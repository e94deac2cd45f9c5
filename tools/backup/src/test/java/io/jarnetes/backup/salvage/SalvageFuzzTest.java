package io.jarnetes.backup.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.backup.salvage.MemberBytes.DbFault;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.wal.Wal;
import io.jarnetes.etcd.storage.wal.WalOptions;
import io.jarnetes.os.Folders;
import io.jarnetes.tests.support.Mutator;
import io.jarnetes.tests.support.RandomInput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No file makes salvage crash, or exceed {@link RandomInput}'s limits of time and memory. */
@Tag("random")
class SalvageFuzzTest {
    @TempDir Path dir;
    private MemberBytes whole;

    @BeforeEach
    void write() throws IOException {
        CrashedMember.write(dir, 60, new SplittableRandom(1));
        whole = new MemberBytes(dir);
    }

    @Test
    void pagesWithBadLengthsAndCycles() {
        RandomInput.of("salvaged pages", this::badPages)
                .feed(
                        100,
                        bytes -> {
                            MemberBytes files = new MemberBytes(whole);
                            files.db = bytes;
                            if (Arrays.hashCode(bytes) % 4 != 0) {
                                files.wal.clear();
                            }
                            files.salvage(dir, SalvageFuzzTest::readAll);
                        });
    }

    private byte[] badPages(RandomGenerator random) {
        MemberBytes files = new MemberBytes(whole);
        int[] pages = whole.pages(MemberBytes.LEAF | MemberBytes.BRANCH);
        int[] branches = whole.pages(MemberBytes.BRANCH);
        for (int i = random.nextInt(12); i >= 0; i--) {
            int page = pages[random.nextInt(pages.length)];
            int firstKey = page + 16 + 16 * whole.numbers().getShort(page + 10);
            int branch = branches[random.nextInt(branches.length)];
            switch (random.nextInt(6)) {
                case 0 ->
                        files.numbers()
                                .putLong(
                                        branch + 24 + 16 * random.nextInt(2),
                                        (random.nextBoolean() ? branch : page) / whole.pageBytes);
                case 1 -> badMeta(files, random);
                case 2, 3 ->
                        files.db =
                                Mutator.overwrite(files.db, firstKey + random.nextInt(80), random);
                default ->
                        files.db =
                                Mutator.overwrite(files.db, random.nextInt(page, firstKey), random);
            }
        }
        return files.db;
    }

    /** The checksum (FNV-1a) is right, so that the numbers are believed. */
    private static void badMeta(MemberBytes files, RandomGenerator random) {
        int body = random.nextInt(2) * files.pageBytes + 16;
        files.db = Mutator.overwrite(files.db, body + random.nextInt(8, 56), random);
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < 56; i++) {
            hash = (hash ^ Byte.toUnsignedLong(files.db[body + i])) * 0x100000001b3L;
        }
        files.numbers().putLong(body + 56, hash);
    }

    @Test
    void badWalRecords() {
        RandomInput.ofBytes("salvaged records", List.copyOf(whole.wal.values()))
                .feed(
                        40,
                        bytes -> {
                            MemberBytes files = new MemberBytes(whole);
                            files.wal.put(files.wal.firstKey(), bytes);
                            files.salvage(dir, SalvageFuzzTest::readAll);
                        });
    }

    @Test
    void badRequestsInIntactRecords() {
        KnownHistory history = new KnownHistory(new SplittableRandom(2));
        List<byte[]> requests =
                Stream.generate(() -> history.next().toByteArray())
                        .filter(bytes -> bytes.length < 200)
                        .limit(40)
                        .toList();
        RandomInput.ofBytes("salvaged requests", requests)
                .feed(
                        60,
                        bytes -> {
                            RandomGenerator random = new SplittableRandom(Arrays.hashCode(bytes));
                            long first = random.nextBoolean() ? 1 : 1L << random.nextInt(63);
                            Folders.delete(dir.resolve("wal"));
                            try (Wal wal =
                                    Wal.create(
                                            Disk.real(),
                                            dir.resolve("wal"),
                                            new byte[0],
                                            new WalOptions(1 << 15, true))) {
                                wal.save(
                                        new HardState(1, 1, first + 9),
                                        IntStream.range(0, 10)
                                                .mapToObj(i ->
                                                        new Entry(
                                                                EntryType.NORMAL,
                                                                1,
                                                                first + i,
                                                                i == 5 ? bytes : requests.get(i)))
                                                .toList());
                            }
                            MemberBytes files = new MemberBytes(dir);
                            files.damage(
                                    random.nextBoolean() ? DbFault.GONE : DbFault.NONE, random);
                            files.salvage(dir, SalvageFuzzTest::readAll);
                        });
    }

    private static void readAll(SalvagedStore store) {
        assertThat(ReportText.of(store)).isNotEmpty();
        store.replay(
                0,
                store.position().revision(),
                change -> assertThat(Marks.of(store, change.after())).isNotNull());
        store.values("", "", 0, pair -> pair.value() != null);
    }
}
