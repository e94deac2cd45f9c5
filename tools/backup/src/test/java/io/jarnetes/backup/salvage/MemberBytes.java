package io.jarnetes.backup.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.backup.InspectException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** A member's files in memory, and the accidents that can happen to them. */
final class MemberBytes {
    static final int BRANCH = 1;
    static final int LEAF = 2;
    private static final int SECTOR_BYTES = 512;

    /** A changed bit inside a value isn't among them: bbolt has no checksum that would show it. */
    enum DbFault {
        NONE,
        ZEROED_PAGES,
        ZEROED_SECTORS,
        GARBAGE_PAGE,
        MISPLACED_PAGE,
        ONE_META,
        BOTH_METAS,
        BRANCHES,
        CUT,
        GONE
    }

    enum WalFault {
        NONE,
        PURGED,
        FLIPPED_BIT,
        ZEROED_SECTOR,
        MISSING_SEGMENT,
        CUT,
        GONE
    }

    final int pageBytes;
    final NavigableMap<String, byte[]> wal = new TreeMap<>();
    byte[] db;

    MemberBytes(Path member) throws IOException {
        db = Files.readAllBytes(member.resolve("snap/db"));
        pageBytes = numbers().getInt(24);
        try (DirectoryStream<Path> segments =
                Files.newDirectoryStream(member.resolve("wal"), "*.wal")) {
            for (Path segment : segments) {
                wal.put(segment.getFileName().toString(), withoutReserve(segment));
            }
        }
    }

    MemberBytes(MemberBytes other) {
        db = other.db.clone();
        pageBytes = other.pageBytes;
        other.wal.forEach((name, bytes) -> wal.put(name, bytes.clone()));
    }

    /** Upstream reserves 64 MB for a segment, and damage there would test nothing. */
    private static byte[] withoutReserve(Path segment) throws IOException {
        try (InputStream in = Files.newInputStream(segment)) {
            byte[] bytes = in.readNBytes(4 << 20);
            int end = bytes.length;
            while (end > 0 && bytes[end - 1] == 0) {
                end--;
            }
            return Arrays.copyOf(
                    bytes, Math.min(bytes.length, (end / SECTOR_BYTES + 2) * SECTOR_BYTES));
        }
    }

    ByteBuffer numbers() {
        return ByteBuffer.wrap(db).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** The offsets of the pages of these kinds, whether they are in use or free. */
    int[] pages(int kinds) {
        ByteBuffer numbers = numbers();
        return IntStream.range(2, db.length / pageBytes)
                .map(id -> id * pageBytes)
                .filter(at ->
                        numbers.getLong(at) == at / pageBytes
                                && (numbers.getShort(at + 8) & kinds) != 0)
                .toArray();
    }

    void damage(DbFault fault, RandomGenerator random) {
        int[] pages = pages(BRANCH | LEAF);
        if (pages.length == 0) {
            return;
        }
        int page = pages[random.nextInt(pages.length)];
        int used = pages[pages.length - 1] + pageBytes;
        switch (fault) {
            case NONE -> {}
            case ZEROED_PAGES -> zeroSome(db, used, pageBytes, random);
            case ZEROED_SECTORS -> zeroSome(db, used, SECTOR_BYTES, random);
            case GARBAGE_PAGE ->
                    IntStream.range(page, page + pageBytes)
                            .forEach(at -> db[at] = (byte) random.nextInt());
            case MISPLACED_PAGE ->
                    System.arraycopy(db, pages[random.nextInt(pages.length)], db, page, pageBytes);
            case ONE_META -> zero(db, random.nextInt(2) * pageBytes, pageBytes);
            case BOTH_METAS -> zero(db, 0, 2 * pageBytes);
            case BRANCHES -> Arrays.stream(pages(BRANCH)).forEach(at -> zero(db, at, pageBytes));
            case CUT -> db = Arrays.copyOf(db, random.nextInt(used));
            case GONE -> db = new byte[0];
        }
    }

    void damage(WalFault fault, RandomGenerator random) {
        var segment = List.copyOf(wal.entrySet()).get(random.nextInt(wal.size()));
        byte[] bytes = segment.getValue();
        switch (fault) {
            case NONE -> {}
            case PURGED -> {
                // Upstream's WAL has only one segment here, so that loses its first records.
                if (wal.size() == 1) {
                    segment.setValue(
                            Arrays.copyOfRange(
                                    bytes, random.nextInt(bytes.length) & -8, bytes.length));
                }
                wal.headMap(segment.getKey()).clear();
            }
            case FLIPPED_BIT ->
                    bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
            case ZEROED_SECTOR -> zeroSome(bytes, bytes.length, SECTOR_BYTES, random);
            case MISSING_SEGMENT -> wal.remove(segment.getKey());
            case CUT -> segment.setValue(Arrays.copyOf(bytes, random.nextInt(bytes.length)));
            case GONE -> wal.clear();
        }
    }

    private static void zeroSome(byte[] bytes, int end, int unit, RandomGenerator random) {
        random.ints(random.nextInt(1, 6), 0, end).forEach(at -> zero(bytes, at - at % unit, unit));
    }

    private static void zero(byte[] bytes, int at, int length) {
        Arrays.fill(bytes, at, Math.min(bytes.length, at + length), (byte) 0);
    }

    /**
     * Salvages these files in a new folder, and checks that they stay unchanged.
     *
     * @return false if nothing could be salvaged
     */
    boolean salvage(Path parent, Consumer<SalvagedStore> reader) throws IOException {
        Path dir = Files.createTempDirectory(parent, "damaged");
        Path walDir = Files.createDirectory(dir.resolve("wal"));
        Map<Path, byte[]> files = new HashMap<>();
        wal.forEach((name, bytes) -> files.put(walDir.resolve(name), bytes));
        if (db.length > 0) {
            files.put(dir.resolve("db"), db);
        }
        for (var file : files.entrySet()) {
            Files.write(file.getKey(), file.getValue());
        }
        boolean found = true;
        try (SalvagedStore store =
                SalvagedStore.open(
                        List.of(new SalvagedStore.Member(dir.resolve("db"), walDir)),
                        new Silent())) {
            reader.accept(store);
        } catch (InspectException e) {
            assertThat(e).hasMessageContaining("nothing can be salvaged");
            found = false;
        }
        for (var file : files.entrySet()) {
            assertThat(Arrays.mismatch(Files.readAllBytes(file.getKey()), file.getValue()))
                    .as("the first changed byte of %s", file.getKey())
                    .isNegative();
            Files.delete(file.getKey());
        }
        // These fail if a file was added.
        Files.delete(walDir);
        Files.delete(dir);
        return found;
    }

    private static final class Silent implements Progress {
        @Override
        public void begin(String what) {}

        @Override
        public void reached(long done, long total) {}
    }
}
