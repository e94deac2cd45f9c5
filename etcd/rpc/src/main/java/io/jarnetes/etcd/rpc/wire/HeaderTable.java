package io.jarnetes.etcd.rpc.wire;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes headers in HPACK (RFC 7541), and knows what the other side has in its table. Blocks must
 * be sent in the order in which they were made.
 *
 * <p>gRPC has few headers that repeat, so nothing is ever evicted: once the table is full, further
 * headers are spelled out.
 */
public final class HeaderTable {
    // The first bytes of the representations.
    public static final int INDEXED = 0x80;
    private static final int ADDED_TO_TABLE = 0x40;
    private static final int NOT_ADDED = 0;
    private static final int EMPTY_TABLE = 0x20;

    /** The index of the entry that was added last. Lower indexes are the static table. */
    public static final int NEWEST = 62;

    /** Numbers are written seven bits at a time; the top bit means that another byte follows. */
    private static final int SEVEN_BITS = 0x7f;

    private static final int MORE = 0x80;

    private record Entry(String name, String value) {}

    /** Oldest first. */
    private final List<Entry> entries = new ArrayList<>();

    private int room = Http2.DEFAULT_TABLE_BYTES;
    private boolean unused;
    private boolean mustEmpty;

    /** The other side has set the size of its table. If that is less than usual, it isn't used. */
    public void setSize(long bytes) {
        if (bytes < Http2.DEFAULT_TABLE_BYTES && !unused) {
            unused = true;
            mustEmpty = true;
            entries.clear();
        }
    }

    public int entries() {
        return entries.size();
    }

    /** Begins a block. */
    public ByteArrayOutputStream block() {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        if (mustEmpty) {
            mustEmpty = false;
            block.write(EMPTY_TABLE);
        }
        return block;
    }

    /** Writes a header that is likely to be sent again. Each char is one byte. */
    public void repeated(ByteArrayOutputStream block, String name, String value) {
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            if (entry.value.equals(value) && entry.name.equals(name)) {
                number(block, INDEXED, NEWEST + entries.size() - 1 - i);
                return;
            }
        }
        int bytes = Http2.TABLE_ENTRY_BYTES + name.length() + value.length();
        if (unused || bytes > room) {
            once(block, name, value);
        } else {
            room -= bytes;
            entries.add(new Entry(name, value));
            literal(block, ADDED_TO_TABLE, name, value);
        }
    }

    /** Writes a header that stays out of the table. Each char is one byte. */
    public static void once(ByteArrayOutputStream block, String name, String value) {
        literal(block, NOT_ADDED, name, value);
    }

    private static void literal(ByteArrayOutputStream block, int kind, String name, String value) {
        block.write(kind);
        string(block, name);
        string(block, value);
    }

    private static void string(ByteArrayOutputStream block, String text) {
        number(block, 0, text.length());
        block.writeBytes(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static void number(ByteArrayOutputStream block, int flag, int number) {
        block.write(flag | Math.min(number, SEVEN_BITS));
        int rest = number - SEVEN_BITS;
        for (; rest > SEVEN_BITS; rest >>= 7) {
            block.write(MORE | (rest & SEVEN_BITS));
        }
        if (rest >= 0) {
            block.write(rest);
        }
    }
}
