package io.jarnetes.console.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.etcd.access.reader.Pair;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A few neighbouring keys, packed and immutable. Each key leaves out the beginning that it shares
 * with the one before it, and numbers take seven bits in each byte.
 *
 * <p>With 700,000 keys, the console holds 40 MB. A folder is counted without unpacking its keys, so
 * the top of the tree takes 20 ms. A search unpacks all keys, which takes up to a second.
 */
final class KeyBlock {
    /** This object, its strings' and arrays' headers, and an entry in the index. */
    private static final int OVERHEAD_BYTES = 180;

    /** Two lengths and four longs. */
    private static final int MAX_NUMBER_BYTES = 50;

    private final String first;
    private final String start;
    private final int count;
    private final long newest;
    private final byte[] packed;

    /**
     * @param pairs in order, and at least one; their values are left out
     */
    KeyBlock(List<Pair> pairs) {
        first = pairs.getFirst().key();
        start = first.substring(0, shared(first, pairs.getLast().key()));
        count = pairs.size();
        newest = pairs.stream().mapToLong(Pair::revision).max().orElseThrow();
        ByteBuffer out =
                ByteBuffer.allocate(
                        pairs.stream()
                                .mapToInt(pair -> pair.key().length() + MAX_NUMBER_BYTES)
                                .sum());
        String before = first;
        for (Pair pair : pairs) {
            int shared = shared(before, pair.key());
            put(out, shared);
            put(out, pair.key().length() - shared);
            out.put(pair.key().substring(shared).getBytes(ISO_8859_1));
            put(out, pair.created());
            put(out, pair.revision());
            put(out, pair.version());
            put(out, pair.lease());
            before = pair.key();
        }
        packed = Arrays.copyOf(out.array(), out.position());
    }

    List<Pair> unpack() {
        List<Pair> pairs = new ArrayList<>(count + 1);
        ByteBuffer in = ByteBuffer.wrap(packed);
        byte[] key = first.getBytes(ISO_8859_1);
        while (in.hasRemaining()) {
            int shared = (int) get(in);
            int length = shared + (int) get(in);
            key = length > key.length ? Arrays.copyOf(key, length) : key;
            in.get(key, shared, length - shared);
            pairs.add(
                    new Pair(
                            new String(key, 0, length, ISO_8859_1),
                            null,
                            get(in),
                            get(in),
                            get(in),
                            get(in)));
        }
        return pairs;
    }

    /** Passes on the keys with a prefix that weren't written after a revision. */
    void passOn(String prefix, long at, KeyTaker taker) {
        if (newest <= at && start.startsWith(prefix) && taker.addAll(start, count, newest)) {
            return;
        }
        for (Pair pair : unpack()) {
            if (pair.revision() <= at && pair.key().startsWith(prefix)) {
                taker.add(pair);
            }
        }
    }

    String first() {
        return first;
    }

    int count() {
        return count;
    }

    int heapBytes() {
        return OVERHEAD_BYTES + first.length() + start.length() + packed.length;
    }

    private static int shared(String one, String other) {
        int most = Math.min(one.length(), other.length());
        int length = 0;
        while (length < most && one.charAt(length) == other.charAt(length)) {
            length++;
        }
        return length;
    }

    private static void put(ByteBuffer out, long number) {
        long rest = number;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            out.put((byte) (rest | 0x80));
        }
        out.put((byte) rest);
    }

    private static long get(ByteBuffer in) {
        long number = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            number |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return number;
            }
        }
    }
}
