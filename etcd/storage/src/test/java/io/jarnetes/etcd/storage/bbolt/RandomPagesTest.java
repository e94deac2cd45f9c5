package io.jarnetes.etcd.storage.bbolt;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.storage.disk.CorruptFileException;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.DiskFile;
import io.jarnetes.etcd.storage.disk.OpenMode;
import io.jarnetes.etcd.storage.disk.SimulatedDisk;
import io.jarnetes.tests.support.Mutator;
import io.jarnetes.tests.support.RandomInput;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Files with damaged pages are checked, copied and changed. Only corruption may be reported. */
@Tag("random")
class RandomPagesTest {
    private static final int PAGE_BYTES = 512;
    private static final Path PATH = Path.of("/db");
    private static final Options SMALL =
            Options.DEFAULTS.withSizes(PAGE_BYTES, 0, 64 << 10).withNoSync(true);
    private static final byte[] NAME = {'a'};

    private final List<byte[]> files = List.of(written(true), written(false));

    @Test
    void reading() {
        RandomInput.of("bbolt reads", this::damaged)
                .refusedWith(CorruptFileException.class)
                .feed(
                        500,
                        file -> {
                            try (Db db = open(file, SMALL.withReadOnly(true));
                                    Db copy = open(new byte[0], SMALL)) {
                                assertThat(db.check())
                                        .noneMatch(problem -> problem.contains("MemorySegment"));
                                Db.compact(db, copy);
                            }
                        });
    }

    @Test
    void writing() {
        RandomInput.of("bbolt writes", this::damaged)
                .refusedWith(CorruptFileException.class)
                .feed(
                        500,
                        file -> {
                            try (Db db = open(file, SMALL)) {
                                db.update(RandomPagesTest::change);
                                db.update(tx -> tx.root().deleteBucket(NAME));
                            }
                        });
    }

    private static void change(Tx tx) {
        Bucket bucket = tx.root().bucket(NAME);
        for (byte i = 0; bucket != null && i < 40; i++) {
            if (i % 8 == 0) {
                bucket.put(new byte[] {i, 'n', 'e', 'w'}, new byte[20]);
            } else if (bucket.get(new byte[] {i}) != null) {
                bucket.delete(new byte[] {i});
            }
        }
    }

    private byte[] damaged(RandomGenerator random) {
        byte[] file = files.get(random.nextInt(files.size())).clone();
        int pages = file.length / PAGE_BYTES;
        int page = random.nextInt(pages) * PAGE_BYTES;
        if (page < 2 * PAGE_BYTES) {
            damageMeta(MemorySegment.ofArray(file).asSlice(page), random);
        } else if (random.nextBoolean()) {
            return Mutator.overwrite(file, page + random.nextInt(1 + random.nextInt(200)), random);
        } else {
            // Small numbers are mostly references to pages. Other pages in their place make loops.
            for (int at = page + Format.PAGE_HEADER_BYTES; at < page + PAGE_BYTES; at++) {
                if (file[at] > 1 && file[at] < pages && random.nextInt(4) == 0) {
                    file[at] =
                            (byte)
                                    (random.nextBoolean()
                                            ? page / PAGE_BYTES
                                            : random.nextInt(pages));
                }
            }
        }
        return file;
    }

    /** Changes one field, and keeps the checksum right. */
    private static void damageMeta(MemorySegment page, RandomGenerator random) {
        Meta meta = ((Meta.Good) Meta.read(page)).meta();
        long[] fields = {meta.pageSize(), meta.root(), meta.freelist(), meta.highWater()};
        fields[random.nextInt(fields.length)] = random.nextLong() >> random.nextInt(Long.SIZE);
        new Meta((int) fields[0], fields[1], 0, fields[2], fields[3], meta.txid())
                .write(page, meta.txid() % 2);
    }

    private static byte[] written(boolean withFreelist) {
        Disk disk = new SimulatedDisk();
        try (Db db = Db.open(disk, PATH, SMALL.withFreelistSync(withFreelist))) {
            db.update(tx -> {
                Bucket bucket = tx.createBucketIfNotExists(NAME);
                for (byte i = 0; i < 30; i++) {
                    bucket.put(new byte[] {i}, new byte[30]);
                }
                bucket.createBucketIfNotExists(NAME).put(NAME, new byte[PAGE_BYTES]);
                bucket.createBucketIfNotExists(new byte[] {'b'}).put(NAME, NAME);
            });
            try (DiskFile file = disk.open(PATH, OpenMode.READ)) {
                ByteBuffer bytes =
                        ByteBuffer.allocate((int) db.readers().newest().highWater() * PAGE_BYTES);
                file.read(bytes, 0);
                return bytes.array();
            }
        }
    }

    private static Db open(byte[] content, Options options) {
        Disk disk = new SimulatedDisk();
        try (DiskFile file = disk.open(PATH, OpenMode.CREATE)) {
            file.write(ByteBuffer.wrap(content), 0);
        }
        return Db.open(disk, PATH, options);
    }
}
