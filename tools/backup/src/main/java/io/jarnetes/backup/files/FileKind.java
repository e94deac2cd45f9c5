package io.jarnetes.backup.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Set;
import java.util.regex.Pattern;

/** What a file is, by its first bytes. */
enum FileKind {
    BBOLT(".{16}\\xed\\xda\\x0c\\xed", ""),
    TAR(".{257}ustar[\\x00 ][0 ]", ""),
    GZIP("\\x1f\\x8b\\x08", ""),
    ZIP("PK(\\x03\\x04|\\x05\\x06)", ""),
    WAL(".\\x00{6}.\\x08\\x04\\x10", ""),
    ZSTD("\\x28\\xb5\\x2f\\xfd|[\\x50-\\x5f]\\x2a\\x4d\\x18", "packed with zstd", "zstd -dc FILE"),
    XZ("\\xfd7zXZ", "packed with xz", "xz -dc FILE"),
    BZIP2("BZh\\d", "packed with bzip2", "bzip2 -dc FILE"),
    LZ4("\\x04\\x22\\x4d\\x18", "packed with lz4", "lz4 -dc FILE"),
    SEVEN_ZIP("7z\\xbc\\xaf", "is packed with 7-Zip; run `7z x FILE`, and name the result"),
    AGE("age-encryption|-----BEGIN AGE ", "encrypted with age", "age -d -i KEY FILE"),
    GPG(
            "-----BEGIN PGP MESSAGE|(\\x84.|\\x85..|\\xc1..?)[\\x03\\x06]|[\\x8c\\xc3].[\\x04-\\x06]",
            "encrypted with GnuPG",
            "gpg -d FILE"),
    OPENSSL("Salted__", "encrypted with OpenSSL", "openssl enc -d OPTIONS -in FILE"),
    SQLITE(
            "SQLite format 3",
            "is an SQLite database, as k3s keeps without etcd, and not a backup of etcd"),
    RAFT_SNAPSHOT(
            "\\x08[\\x80-\\xff]{0,4}.\\x12[\\x80-\\xff]{0,4}.[\\x0a\\x12]",
            "is a .snap file, which has etcd's members but no Kubernetes objects; name the file db beside it, or the data directory"),
    EMPTY("\\z", "is empty"),
    TEXT(
            "[^\\x00]*+\\z",
            "is not a backup of etcd: it is neither a snapshot nor a member's db file"),
    UNKNOWN("", "is not a backup of etcd, or its beginning is damaged");

    /** Reaches the second page, whatever the size of pages. */
    static final int HEAD_BYTES = 65 << 10;

    private static final int SMALLEST_PAGE_BYTES = 4096;
    private static final int PAGE_HEADER_BYTES = 16;

    /** The flags of branch, leaf, meta and freelist pages. */
    private static final Set<Integer> PAGE_FLAGS = Set.of(1, 2, 4, 16);

    private final String start;

    /** Why such a file can't be read; empty if it can. */
    final String refusal;

    FileKind(String start, String refusal) {
        this.start = start;
        this.refusal = refusal;
    }

    /** A pipe leaves no copy of the Secrets that others could read. */
    FileKind(String start, String format, String command) {
        this(start, "is %s; pipe `%s` into this command, and name `-`".formatted(format, command));
    }

    static FileKind of(byte[] head) {
        String text = new String(head, ISO_8859_1);
        for (FileKind kind : values()) {
            if (Pattern.compile(kind.start, Pattern.DOTALL).matcher(text).lookingAt()) {
                return !kind.refusal.isEmpty() && hasPages(head) ? BBOLT : kind;
            }
        }
        return UNKNOWN;
    }

    /** Whether the refusal says more than that the file is something else. */
    boolean isKnown() {
        return this != EMPTY && this != TEXT && this != UNKNOWN;
    }

    /**
     * Whether a file of this kind is worth a warning if another file is read instead.
     *
     * @param large whether it is longer than its head, so that intact pages may follow
     * @param loose whether it lies in the user's folder, and not in an archive
     */
    boolean mayBeBackup(String name, boolean large, boolean loose) {
        return isKnown()
                || name.matches(".*\\.db(\\.gz)?")
                || large && (name.matches(".*(/db|snapshot[^/]*)") || loose && this == UNKNOWN);
    }

    /** Recognises a database with a damaged beginning: each page begins with its own number. */
    private static boolean hasPages(byte[] head) {
        ByteBuffer bytes = ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN);
        for (int size = SMALLEST_PAGE_BYTES; size < head.length; size *= 2) {
            for (int at = size; at + PAGE_HEADER_BYTES <= head.length; at += size) {
                if (bytes.getLong(at) == at / size
                        && PAGE_FLAGS.contains((int) bytes.getShort(at + Long.BYTES))) {
                    return true;
                }
            }
        }
        return false;
    }
}
