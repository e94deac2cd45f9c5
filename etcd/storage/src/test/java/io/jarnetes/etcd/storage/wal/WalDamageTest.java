package io.jarnetes.etcd.storage.wal;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.storage.disk.CorruptFileException;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.DiskException;
import io.jarnetes.tests.support.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Damaged, truncated and foreign segments. */
@Tag("random")
class WalDamageTest {
    private static final WalOptions SMALL = new WalOptions(8 << 10, true);

    @TempDir Path directory;
    private final Disk disk = Disk.real();

    private WalModel written(Path path, int batches, long seed) {
        WalModel model = new WalModel();
        Random random = new Random(seed);
        try (Wal wal = Wal.create(disk, path, WalModel.METADATA, SMALL)) {
            for (int i = 0; i < batches; i++) {
                model.batch(wal, random, 700).run();
            }
        }
        return model;
    }

    private List<Path> segments(Path path) {
        return SegmentName.list(disk, path).stream()
                .map(name -> path.resolve(name.fileName()))
                .toList();
    }

    @Test
    void everyFlippedBitIsFound() throws Exception {
        Path path = directory.resolve("bits");
        WalModel model = written(path, 40, 4);
        List<Path> segments = segments(path);
        assertThat(segments).hasSizeGreaterThan(1);
        for (Path segment : segments) {
            byte[] good = Files.readAllBytes(segment);
            int end = good.length;
            while (good[end - 1] == 0) {
                end--;
            }
            if (segment.equals(segments.getLast())) {
                // If the last record loses its form, it can't be told from stray bytes.
                end = frames(good).getLast();
            }
            for (int bit = 0; bit < end * 8; bit += 31) {
                byte[] bad = good.clone();
                bad[bit / 8] ^= (byte) (1 << bit % 8);
                Files.write(segment, bad);
                requireFound(path, model, segment, bit);
            }
            Files.write(segment, good);
        }
    }

    /** The offset of each frame of a segment. */
    private static List<Integer> frames(byte[] segment) {
        List<Integer> offsets = new ArrayList<>();
        for (int at = 0; at < segment.length && header(segment, at) != 0; at = next(segment, at)) {
            offsets.add(at);
        }
        return offsets;
    }

    private static long header(byte[] segment, int at) {
        return ByteBuffer.wrap(segment).order(ByteOrder.LITTLE_ENDIAN).getLong(at);
    }

    private static int next(byte[] segment, int at) {
        long size = Frame.recordBytes(header(segment, at));
        return (int) (at + 8 + size + Frame.padding(size));
    }

    static Stream<String> strayBytes() {
        return Stream.of(
                HexFormat.of().formatHex("left over from another file\n".getBytes(US_ASCII)),
                "61",
                "ff".repeat(3000),
                "0000000000000000" + "deadbeef".repeat(4),
                // A size beyond the file, and one that the record's own fields contradict.
                "0000001000000000" + "0802",
                "0004000000000000" + "080210011a03616263",
                // A record whose last field doesn't end.
                "0800000000000000" + "2affffff01616263");
    }

    @ParameterizedTest
    @MethodSource("strayBytes")
    void strayBytesAreCutOffUnlessARecordFollows(String hex) throws Exception {
        Path path = directory.resolve("stray");
        WalModel model = written(path, 5, 1);
        Path last = segments(path).getLast();
        byte[] good = Files.readAllBytes(last);
        byte[] stray = HexFormat.of().parseHex(hex);
        int lastFrame = frames(good).getLast();
        int end = next(good, lastFrame);

        byte[] followed = good.clone();
        System.arraycopy(stray, 0, followed, lastFrame, stray.length);
        int moved = lastFrame + Math.ceilDiv(stray.length, 8) * 8;
        System.arraycopy(good, lastFrame, followed, moved, end - lastFrame);
        Files.write(last, followed);
        assertThatThrownBy(() -> Wal.open(disk, path, WalSnapshot.BEGINNING, SMALL))
                .hasMessageContaining("corrupt at offset " + lastFrame);

        System.arraycopy(stray, 0, good, end, stray.length);
        Files.write(last, good);
        assertThat(appendAndCheck(path, model).repaired()).contains("offset " + end);
        assertThat(Path.of(last + ".broken")).hasBinaryContent(good);
    }

    /** Returns what the log held when it was opened. */
    private WalContents appendAndCheck(Path path, WalModel model) {
        Wal.Opened opened = Wal.open(disk, path, WalSnapshot.BEGINNING, SMALL);
        try (Wal wal = opened.wal()) {
            model.check(opened.contents());
            for (int seed = 0; seed < 10; seed++) {
                model.batch(wal, new Random(seed), 100).run();
            }
            model.snapshot(wal).run();
        }
        WalContents again = Wal.read(disk, path, model.snapshot);
        assertThat(again.repaired()).isNull();
        model.check(again);
        return opened.contents();
    }

    /** The snapshot makes the next reader start at that segment. */
    @ParameterizedTest
    @ValueSource(ints = {0, 5, 4096})
    void anEmptyLastSegmentIsContinued(int zeros) throws Exception {
        Path path = directory.resolve("empty");
        WalModel model = written(path, 2, 1);
        SegmentName name = new SegmentName(1, model.entries.size() + 1);
        Files.write(path.resolve(name.fileName()), new byte[zeros]);
        appendAndCheck(path, model);
        assertThat(model.snapshot.index()).isGreaterThanOrEqualTo(name.index());
    }

    @Test
    void aPageOfZerosBeforeLaterBatchesIsFound() throws Exception {
        Path path = directory.resolve("page");
        WalModel model = new WalModel();
        Random random = new Random(1);
        try (Wal wal = Wal.create(disk, path, WalModel.METADATA, new WalOptions(1 << 16, true))) {
            for (int i = 0; i < 100; i++) {
                model.batch(wal, random, 100).run();
            }
        }
        Path segment = segments(path).getLast();
        byte[] good = Files.readAllBytes(segment);
        for (int from : List.of(4096, frames(good).get(20))) {
            byte[] bad = good.clone();
            Arrays.fill(bad, from, from + 4096, (byte) 0);
            Files.write(segment, bad);
            assertThatThrownBy(() -> Wal.read(disk, path, WalSnapshot.BEGINNING))
                    .isInstanceOf(CorruptFileException.class);
        }
    }

    /** Otherwise the log would end in an old term, and the member would vote for a shorter one. */
    @Test
    void entriesThatALeadersSnapshotHasReplacedDoNotComeBack() {
        Path path = directory.resolve("replaced");
        WalSnapshot snapshot = new WalSnapshot(2, 5, ConfState.ofVoters(List.of(1L)));
        try (Wal wal = Wal.create(disk, path, WalModel.METADATA, SMALL)) {
            wal.save(new HardState(1, 0, 1), List.of(entry(1, 1), entry(1, 2), entry(1, 3)));
            wal.saveSnapshot(snapshot);
            wal.save(new HardState(5, 0, 2), List.of());
            assertThat(Wal.read(disk, path, snapshot).entries()).isEmpty();
            wal.save(HardState.EMPTY, List.of(entry(5, 3)));
            assertThat(Wal.read(disk, path, snapshot).entries()).containsExactly(entry(5, 3));
        }
    }

    private static Entry entry(long term, long index) {
        return new Entry(EntryType.NORMAL, term, index, new byte[] {1});
    }

    @Test
    void leftOversDoNotPreventANewLog() throws Exception {
        Path path = Files.createDirectory(directory.resolve("left"));
        Files.createFile(path.resolve("0.tmp"));
        appendAndCheck(path, written(path, 2, 1));
    }

    /** If records contain whole sectors of zeros, damage can look like a torn write. */
    @Test
    void damageBeforeZerosIsNotMistakenForATornTail() throws Exception {
        Path path = directory.resolve("zeros");
        WalModel model = new WalModel();
        WalOptions large = new WalOptions(1 << 17, true);
        try (Wal wal = Wal.create(disk, path, WalModel.METADATA, large)) {
            for (long i = 1; i <= 30; i++) {
                Entry entry = new Entry(EntryType.NORMAL, 1, i, new byte[(int) (700 + 97 * i)]);
                model.entries.add(entry);
                model.state = new HardState(1, 1, i);
                wal.save(model.state, List.of(entry));
            }
        }
        Path segment = segments(path).getFirst();
        byte[] good = Files.readAllBytes(segment);
        // Damage in the last batches can't be told from a torn tail.
        int end = 56_000;
        for (int bit = 0; bit < end * 8; bit += 701) {
            byte[] bad = good.clone();
            bad[bit / 8] ^= (byte) (1 << bit % 8);
            Files.write(segment, bad);
            requireFound(path, model, segment, bit);
        }
    }

    /**
     * A size at the end of a sector that has a single bit: if that bit is lost, the size is zero
     * and nothing follows it in the sector.
     */
    @Test
    void aRecordSizeOfZeroIsFound() throws Exception {
        Path path = directory.resolve("size");
        WalModel model = new WalModel();
        WalOptions large = new WalOptions(1 << 20, true);
        int found = 0;
        try (Wal wal = Wal.create(disk, path, WalModel.METADATA, large)) {
            for (long i = 1; i <= 2500; i++) {
                // Together with its other fields, this makes a record of 64, 128, 256 or 512 bytes.
                byte[] data = new byte[(1 << 6 + (int) (i % 4)) - 20 - (int) (i % 5)];
                Arrays.fill(data, (byte) i);
                Entry entry = new Entry(EntryType.NORMAL, 1, i, data);
                model.entries.add(entry);
                model.state = new HardState(1, 1, i);
                wal.save(model.state, List.of(entry));
            }
        }
        assertThat(segments(path)).as("damage may be a torn tail in the last one").hasSize(1);
        Path segment = segments(path).getFirst();
        byte[] good = Files.readAllBytes(segment);
        ByteBuffer frames = ByteBuffer.wrap(good).order(ByteOrder.LITTLE_ENDIAN);
        for (int at = 0; frames.getLong(at) != 0; ) {
            long header = frames.getLong(at);
            if (at % 512 == 504 && Long.bitCount(header) == 1 && at < 500_000) {
                byte[] bad = good.clone();
                Arrays.fill(bad, at, at + 8, (byte) 0);
                Files.write(segment, bad);
                requireFound(path, model, segment, at * 8);
                found++;
            }
            long size = Frame.recordBytes(header);
            at += (int) (8 + size + Frame.padding(size));
        }
        assertThat(found).isPositive();
    }

    /**
     * Checks that the damage is either reported or has no effect, so that nothing is lost silently.
     */
    private void requireFound(Path path, WalModel model, Path segment, int bit) {
        try {
            WalContents contents = Wal.read(disk, path, WalSnapshot.BEGINNING);
            assertThat(contents.repaired()).as("%s bit %d", segment, bit).isNull();
            model.check(contents);
        } catch (CorruptFileException e) {
            assertThat(e.getMessage()).contains(directory.toString(), "offset");
        }
    }

    @TestFactory
    Stream<DynamicTest> aTornTailIsTruncated() {
        return Seeds.of(
                25,
                seed -> {
                    Path path = directory.resolve("torn" + seed);
                    WalModel model = written(path, 15, seed);
                    Path last = segments(path).getLast();
                    Random random = new Random(seed);
                    try {
                        byte[] good = Files.readAllBytes(last);
                        int end = good.length;
                        while (good[end - 1] == 0) {
                            end--;
                        }
                        int cut = 100 + random.nextInt(end - 100);
                        byte[] bad = good.clone();
                        // Nothing is written from here on; in some cases the file is shorter, too.
                        int sector = random.nextBoolean() ? cut / 512 * 512 : cut;
                        Arrays.fill(bad, sector, bad.length, (byte) 0);
                        boolean whole = sector % 512 == 0;
                        Files.write(last, whole ? bad : Arrays.copyOf(good, cut));
                    } catch (IOException e) {
                        throw new AssertionError(e);
                    }
                    prefixIsRead(path, model);
                });
    }

    private void prefixIsRead(Path path, WalModel model) {
        if (segments(path).getLast().toFile().length() == 0) {
            return;
        }
        Wal.Opened opened;
        try {
            opened = Wal.open(disk, path, WalSnapshot.BEGINNING, SMALL);
        } catch (CorruptFileException e) {
            // So much is missing that not even the first records are left.
            assertThat(e).hasMessageContaining("the log has no");
            return;
        }
        List<Entry> entries = opened.contents().entries();
        assertThat(entries.size()).isLessThanOrEqualTo(model.entries.size() + 10);
        WalModel next = new WalModel();
        next.entries.addAll(entries);
        next.state = opened.contents().hardState();
        next.batch(opened.wal(), new Random(1), 100).run();
        opened.wal().close();
        WalContents again = Wal.read(disk, path, WalSnapshot.BEGINNING);
        assertThat(again.repaired()).isNull();
        assertThat(again.entries()).isEqualTo(next.entries);
    }

    @TestFactory
    Stream<DynamicTest> foreignFiles() {
        return Seeds.of(
                100,
                seed -> {
                    Random random = new Random(seed);
                    byte[] noise = new byte[random.nextInt(5000)];
                    random.nextBytes(noise);
                    // Now and then a size that looks valid, so that the reader gets further.
                    for (int at = 0; at + 8 < noise.length; at += 8 * (1 + random.nextInt(20))) {
                        Arrays.fill(noise, at + 2, at + 8, (byte) 0);
                        noise[at] &= (byte) 0xF8;
                    }
                    Path path = directory.resolve("foreign" + seed);
                    disk.createDirectories(path);
                    Path file = path.resolve(new SegmentName(0, 0).fileName());
                    write(file, noise);
                    assertThatThrownBy(() -> Wal.open(disk, path, WalSnapshot.BEGINNING, SMALL))
                            .isInstanceOf(DiskException.class)
                            .hasMessageContaining(path.toString());
                    assertThat(file).hasBinaryContent(noise);
                });
    }

    private static void write(Path file, byte[] bytes) {
        try {
            Files.write(file, bytes);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aMissingSegmentIsNamed() throws Exception {
        Path path = directory.resolve("missing");
        written(path, 150, 1);
        List<Path> segments = segments(path);
        assertThat(segments).hasSizeGreaterThan(2);
        Files.delete(segments.get(1));
        assertThatThrownBy(() -> Wal.open(disk, path, WalSnapshot.BEGINNING, SMALL))
                .isInstanceOf(CorruptFileException.class)
                .hasMessageContaining(segments.get(2).getFileName().toString())
                .hasMessageContaining("segment before it is missing");
    }
}
