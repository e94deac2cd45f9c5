package io.jarnetes.backup.salvage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.foreign.MemorySegment;

/**
 * Notices overwritten pages in the middle of a long value, where no header or checksum shows them.
 * A value's own binary data hardly ever both begins and ends at the edge of a disk block.
 */
final class Garbage {
    private static final int BLOCK_BYTES = 4096;
    private static final int SAMPLE_BYTES = 128;

    /** A sample of text can begin and end inside a character. */
    private static final int MOST_INVALID_IN_TEXT = 6;

    /** A sample of random bytes has about 50. */
    private static final int LEAST_INVALID_IN_GARBAGE = 28;

    private Garbage() {}

    /** Whether whole blocks that aren't UTF-8 interrupt text in this slice of a mapped file. */
    static boolean isInside(MemorySegment value) {
        if (value.byteSize() < BLOCK_BYTES) {
            return false;
        }
        boolean inGarbage = false;
        long first = SAMPLE_BYTES + (-(value.address() + SAMPLE_BYTES) & (BLOCK_BYTES - 1));
        for (long edge = first; edge + SAMPLE_BYTES <= value.byteSize(); edge += BLOCK_BYTES) {
            long before = invalid(value, edge - SAMPLE_BYTES);
            long after = invalid(value, edge);
            inGarbage &= before >= LEAST_INVALID_IN_GARBAGE;
            if (inGarbage && after <= MOST_INVALID_IN_TEXT) {
                return true;
            }
            inGarbage =
                    (inGarbage || before <= MOST_INVALID_IN_TEXT)
                            && after >= LEAST_INVALID_IN_GARBAGE;
        }
        return false;
    }

    private static int invalid(MemorySegment value, long from) {
        String text = new String(Slices.bytes(value.asSlice(from, SAMPLE_BYTES)), UTF_8);
        return text.length() - text.replace("\uFFFD", "").length();
    }
}
