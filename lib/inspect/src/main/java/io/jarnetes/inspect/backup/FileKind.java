package io.jarnetes.inspect.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import org.jspecify.annotations.Nullable;

/** What a file is, by its first bytes. */
enum FileKind {
    BBOLT(16, "\u00ed\u00da\u000c\u00ed", null),
    GZIP(0, "\u001f\u008b", "is packed twice; unpack it once"),
    ZIP(0, "PK", "is packed twice; unpack it once"),
    SQLITE(
            0,
            "SQLite format 3",
            "is an SQLite database, as k3s keeps without etcd, and not a backup of etcd"),
    TAR(257, "ustar", "is a tar archive; unpack it, and name the snapshot or data directory in it"),
    EMPTY(0, "", "is empty"),
    FOREIGN(0, "", "is not a backup of etcd: it is neither a snapshot nor a member's db file");

    /** Reaches the second meta page, which bbolt uses if the first is torn. */
    static final int HEAD_BYTES = 8192;

    private static final int PAGE_BYTES = 4096;

    private final int offset;
    private final String magic;

    /** Why this isn't a database; null if it is one. */
    final @Nullable String refusal;

    FileKind(int offset, String magic, @Nullable String refusal) {
        this.offset = offset;
        this.magic = magic;
        this.refusal = refusal;
    }

    static FileKind of(byte[] head) {
        String text = new String(head, ISO_8859_1);
        for (FileKind kind : values()) {
            if (!kind.magic.isEmpty() && text.startsWith(kind.magic, kind.offset)) {
                return kind;
            }
        }
        if (text.startsWith(BBOLT.magic, PAGE_BYTES + BBOLT.offset)) {
            return BBOLT;
        }
        return text.isEmpty() ? EMPTY : FOREIGN;
    }
}
