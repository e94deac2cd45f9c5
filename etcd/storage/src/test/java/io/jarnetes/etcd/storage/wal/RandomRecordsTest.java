package io.jarnetes.etcd.storage.wal;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.storage.disk.CorruptFileException;
import io.jarnetes.etcd.storage.disk.DiskFile;
import io.jarnetes.etcd.storage.disk.OpenMode;
import io.jarnetes.etcd.storage.disk.SimulatedDisk;
import io.jarnetes.tests.support.Mutator;
import io.jarnetes.tests.support.RandomInput;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Segments with damaged frames, and with damaged records whose CRC is right. */
@Tag("random")
class RandomRecordsTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final ConfState MEMBERS =
            new ConfState(List.of(1L, -2L), List.of(3L), List.of(), List.of(), false);

    private record Content(int type, byte[] data) {}

    private static final List<Content> LOG =
            List.of(
                    new Content(Frame.METADATA, WalModel.METADATA),
                    new Content(Frame.SNAPSHOT, Codec.encode(WalSnapshot.BEGINNING)),
                    new Content(Frame.ENTRY, HEX.parseHex("08011001180122026162")),
                    new Content(Frame.STATE, HEX.parseHex("080110011801")),
                    new Content(
                            Frame.ENTRY, HEX.parseHex("080010011802228008" + "00".repeat(1024))),
                    new Content(Frame.ENTRY, HEX.parseHex("080010021802")),
                    new Content(Frame.SNAPSHOT, Codec.encode(new WalSnapshot(2, 2, MEMBERS))),
                    new Content(Frame.STATE, HEX.parseHex("080210011802")));

    /** The varints -1 and 2^31 - 1. */
    private static final List<byte[]> NUMBERS =
            List.of(HEX.parseHex("ffffffffffffffffff01"), HEX.parseHex("ffffffff07"));

    @Test
    void frames() {
        assertThat(read(segment(LOG)).entries()).hasSize(2);
        RandomInput.of("WAL frames", new Mutator(List.of(segment(LOG)), NUMBERS)::next)
                .refusedWith(CorruptFileException.class)
                .feed(2000, RandomRecordsTest::read);
    }

    @Test
    void records() {
        RandomInput.of("WAL records", RandomRecordsTest::withDamagedRecord)
                .refusedWith(CorruptFileException.class)
                .feed(500, RandomRecordsTest::read);
    }

    private static byte[] withDamagedRecord(RandomGenerator random) {
        List<Content> log = new ArrayList<>(LOG);
        int place = random.nextInt(log.size());
        int type = random.nextInt(8) == 0 ? random.nextInt(7) : log.get(place).type();
        log.set(
                place,
                new Content(
                        type, new Mutator(List.of(log.get(place).data()), NUMBERS).next(random)));
        return segment(log);
    }

    private static byte[] segment(List<Content> log) {
        try (DiskFile file = emptyFile()) {
            RecordWriter writer = new RecordWriter(file, 0, 0);
            writer.addCrc();
            log.forEach(each -> writer.add(each.type(), each.data()));
            writer.flush(0);
            ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
            file.read(bytes, 0);
            return bytes.array();
        }
    }

    private static WalContents read(byte[] segment) {
        try (DiskFile file = emptyFile()) {
            file.write(ByteBuffer.wrap(segment), 0);
            return new WalReader(List.of(file), WalSnapshot.BEGINNING).run().contents();
        }
    }

    private static DiskFile emptyFile() {
        return new SimulatedDisk().open(Path.of("/0.wal"), OpenMode.CREATE);
    }
}
