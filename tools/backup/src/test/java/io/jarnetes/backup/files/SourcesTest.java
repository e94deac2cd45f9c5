package io.jarnetes.backup.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.os.Folders;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The archives and folders in which people have backups, whole and damaged. */
class SourcesTest extends BackupFixture {

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    /** An entry of a tar archive. */
    private static byte[] entry(char type, String name, byte[] content) {
        ByteBuffer block = ByteBuffer.allocate(512 + Math.ceilDiv(content.length, 512) * 512);
        block.put(bytes(name))
                .put(124, bytes(Integer.toOctalString(content.length)))
                .put(148, bytes(" ".repeat(8) + type))
                .put(257, bytes("ustar  "));
        int sum = IntStream.range(0, 512).map(block::get).sum();
        return block.put(148, bytes(Integer.toOctalString(sum))).put(512, content).array();
    }

    private static byte[] tar(byte[]... entries) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Arrays.stream(entries).forEach(out::writeBytes);
        return Arrays.copyOf(out.toByteArray(), out.size() + 1024);
    }

    private static byte[] tar(Map<String, byte[]> files) {
        return tar(
                files.entrySet().stream()
                        .flatMap(file ->
                                Stream.of(
                                        entry('L', "name", bytes(file.getKey())),
                                        entry('0', "short", file.getValue())))
                        .toArray(byte[][]::new));
    }

    /** With the files that macOS adds. */
    private static Map<String, byte[]> files(Path folder, String prefix) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(prefix + folder.relativize(file), Files.readAllBytes(file));
                files.put(
                        prefix + folder.relativize(file.resolveSibling("._" + file.getFileName())),
                        new byte[99]);
            }
        }
        return files;
    }

    @Test
    void aSnapshotIsFoundAmongOtherFilesInAnyNesting() throws IOException {
        byte[] snapshot = snapshot();
        byte[] others = gzip(tar(Map.of("ca.crt", bytes("text"))));
        Map<String, byte[]> files =
                Map.of(
                        "backup/snapshot_1.db",
                        snapshot,
                        "static.tar.gz",
                        others,
                        "cut.log.gz",
                        Arrays.copyOf(others, 30));
        for (byte[] form :
                List.of(
                        tar(files),
                        gzip(tar(files)),
                        zip(files),
                        gzip(gzip(snapshot)),
                        zip(Map.of("a.tgz", gzip(tar(files)))),
                        gzip(tar(Map.of("a.zip", zip(files)))))) {
            assertThat(keys(file(form))).containsExactly(FIRST);
        }
    }

    @Test
    void aPackedDataDirectoryIncludesItsLogAndStaysInThePrivateFolder() throws IOException {
        Path member = member("etcd", 3, 3);
        Files.write(member.resolve("older.db"), snapshot());
        for (String prefix : List.of("", "./", "var/lib/etcd/", "../", temporary + "/")) {
            Map<String, byte[]> files = files(member, prefix);
            assertThat(keys(file(gzip(tar(files))))).containsExactly(FIRST, "2", "3");
            assertThat(keys(file(zip(files)))).containsExactly(FIRST, "2", "3");
        }
    }

    @Test
    void aDashIsStandardInput() throws IOException {
        InputStream usual = System.in;
        System.setIn(new ByteArrayInputStream(zip(Map.of("a", snapshot()))));
        try {
            assertThat(keys(Path.of("-"))).containsExactly(FIRST);
            assertRefused(Path.of("-"), "standard input is empty");
        } finally {
            System.setIn(usual);
        }
    }

    @Test
    void theHolesOfASparseFileAreFilled() throws IOException {
        byte[] parts =
                ByteBuffer.allocate(515)
                        .put(bytes("3\n1\n2\n5\n1\n7\n0\n"))
                        .put(512, bytes("abc"))
                        .array();
        byte[] packed =
                tar(
                        entry(
                                'x',
                                "pax",
                                bytes("22 GNU.sparse.name=db\n25 GNU.sparse.realsize=7\n")),
                        entry('0', "other", parts));
        // A read may end anywhere, as it does with gzip and pipes.
        int middle = 4 * 512 + 1;
        CheckedTar tar =
                new CheckedTar(
                        new SequenceInputStream(
                                new ByteArrayInputStream(packed, 0, middle),
                                new ByteArrayInputStream(packed, middle, packed.length)));
        assertThat(tar.next()).isEqualTo("db");
        assertThat(tar.file().readAllBytes()).isEqualTo(bytes("\0ab\0\0c\0"));
        assertThat(tar.next()).isNull();
        CheckedTar cut = new CheckedTar(new ByteArrayInputStream(packed, 0, middle));
        assertThat(cut.next()).isEqualTo("db");
        assertThatThrownBy(cut.file()::readAllBytes).isInstanceOf(EOFException.class);
    }

    @Test
    void theMapOfASparseFileMayFillItsBlock() throws IOException {
        byte[] parts = bytes("1\n" + "0".repeat(506) + "4\n3\nabc");
        CheckedTar tar =
                new CheckedTar(
                        new ByteArrayInputStream(
                                tar(
                                        entry('x', "pax", bytes("25 GNU.sparse.realsize=7\n")),
                                        entry('0', "a", parts))));
        assertThat(tar.next()).isEqualTo("a");
        assertThat(tar.file().readAllBytes()).isEqualTo(bytes("\0\0\0\0abc"));
    }

    @Test
    void aFolderMustHaveOneBackup() throws IOException {
        byte[] snapshot = snapshot();
        Files.write(dir.resolve("static.tar.gz"), gzip(tar(Map.of("ca.crt", bytes("text")))));
        assertThat(keys(dir)).containsExactly(FIRST);
        Files.write(dir.resolve("second.gz"), gzip(snapshot));
        member("third", 1, 1);
        assertRefused(dir, dir + "/db, " + dir + "/second.gz, " + dir + "/third");
    }

    @Test
    void otherFormatsAreNamedAlsoInsideAnArchive() throws IOException {
        Map<String, String> formats =
                Map.of(
                        "(\u00b5/\u00fd",
                        "`zstd -d",
                        "\u00fd7zXZ",
                        "`xz -d",
                        "BZh9",
                        "`bzip2 -d",
                        "age-encryption.org/v1",
                        "`age -d",
                        "\u008c\r\4",
                        "`gpg ",
                        "\b\1\22\5\n",
                        "is a .snap file");
        for (var format : formats.entrySet()) {
            assertRefused(file(bytes(format.getKey())), format.getValue());
            assertRefused(file(tar(Map.of("a", bytes(format.getKey())))), format.getValue());
        }
        assertRefused(
                file(gzip(tar(Map.of("resources/pods/namespaces/a/b.json", bytes("{}"))))),
                "Velero");
    }

    @Test
    void nestingAndTheNumberOfFilesHaveLimits() throws IOException {
        byte[] packed = snapshot();
        byte[] head = entry('0', "a", Arrays.copyOf(packed, 32));
        assertRefused(
                file(tar(Collections.nCopies(2001, head).toArray(byte[][]::new))),
                "too many files");
        for (int i = 0; i < 6; i++) {
            packed = gzip(packed);
        }
        assertRefused(file(packed), "packed too many times");
    }

    @Test
    void aMangledTarArchiveEndsOrFailsCleanly() {
        byte[] whole =
                tar(
                        entry('x', "pax", bytes("25 GNU.sparse.realsize=7\n")),
                        entry('0', "a", Arrays.copyOf(bytes("1\n1\n2\n"), 514)));
        Random random = new Random(1);
        int failures = 0;
        for (int i = 0; i < 1000; i++) {
            byte[] mangled = whole.clone();
            mangled[512 * random.nextInt(4) + random.nextInt(25)] =
                    bytes("09 =\n-")[random.nextInt(6)];
            try {
                CheckedTar tar = new CheckedTar(new ByteArrayInputStream(mangled));
                while (tar.next() != null) {
                    assertThat(tar.file().readAllBytes().length).isLessThan(whole.length);
                }
            } catch (IOException e) {
                failures++;
            }
        }
        assertThat(failures).isBetween(1, 999);
    }

    @Test
    void damagedMembersAreSkippedWithAWarning() throws IOException {
        Files.write(
                member("up/etcd-1", 3, 4).resolve("member/snap/db"),
                new byte[8192],
                StandardOpenOption.WRITE);
        Folders.delete(member("up/etcd-2", 3, 4).resolve("member/wal"));
        Files.delete(member("up/etcd-3", 3, 4).resolve("member/snap/db"));
        assertRefused(dir.resolve("up"), "etcd-1/member/snap/db is damaged");
        member("up/etcd-4", 3, 2);
        assertThat(keys(dir.resolve("up"))).containsExactly(FIRST, "2");
        assertThat(printed.toString(ISO_8859_1))
                .contains("Warning: ", "etcd-1", "etcd-2", "etcd-3");
    }

    @Test
    void salvageGetsPastTheErrorsThatNameIt() throws IOException {
        byte[] snapshot = snapshot();
        assertSalvaged(file(flipped(snapshot, snapshot.length - 1)), "SHA-256", FIRST);
        byte[] tar = tar(Map.of("a", snapshot));
        assertSalvaged(file(Arrays.copyOf(tar, tar.length - 1530)), "is cut short", FIRST);
        for (byte[] packed : List.of(gzip(snapshot), gzip(tar), zip(Map.of("a", snapshot)))) {
            assertSalvaged(file(Arrays.copyOf(packed, packed.length - 12)), "is cut short", FIRST);
        }
        Path member = member("etcd", 3, 3).resolve("member");
        Path database =
                Files.write(member.resolve("snap/db"), new byte[8192], StandardOpenOption.WRITE);
        assertSalvaged(database, "db is damaged", FIRST);
        Files.delete(database);
        for (String path : List.of("", "wal", "wal/0000000000000000-0000000000000000.wal")) {
            assertSalvaged(member.resolve(path), "only etcd's WAL", "3");
        }
    }

    @Test
    void aTarArchiveNeedsItsEndAndValidHeadersOfLimitedSize() throws IOException {
        byte[] first = entry('0', "a", snapshot());
        assertRefused(file(first), "is cut short");
        assertRefused(file(flipped(tar(first), 0)), "header");
        assertRefused(file(tar(entry('L', "a", new byte[1 << 20]), first)), "header");
        assertRefused(
                file(
                        tar(
                                Collections.nCopies(9000, entry('x', "a", new byte[0]))
                                        .toArray(byte[][]::new))),
                "header");
    }

    @Test
    void filesThatMayBeNewerBackupsAreSkippedWithAWarning() throws IOException {
        Map<String, byte[]> skipped =
                Map.of(
                        "packed",
                        bytes("BZh9"),
                        "empty.db",
                        new byte[0],
                        "text.db",
                        bytes("Error"),
                        "snapshot-zeroed",
                        new byte[1 << 17],
                        "cut.gz",
                        Arrays.copyOf(gzip(snapshot()), 12));
        for (var each : skipped.entrySet()) {
            Files.write(dir.resolve(each.getKey()), each.getValue());
        }
        Files.write(dir.resolve("snapshot.db.sig"), new byte[64]);
        for (Backup.Damage damage : Backup.Damage.values()) {
            printed.reset();
            try (Backup backup = Backup.open(dir, null, damage, invocation)) {
                assertThat(backup.store().get(FIRST, 0)).isNotNull();
            }
            assertThat(printed.toString(ISO_8859_1))
                    .contains(skipped.keySet())
                    .doesNotContain(".sig");
        }
    }

    @Test
    void datedCopiesAreNotMembersOfOneCluster() throws IOException {
        member("etcd-20260101", 3, 3);
        member("etcd-20260201", 3, 2);
        assertRefused(dir, "holds 2 backups");
    }

    @Test
    void anUnreadableMemberIsSkippedButNotARunningOne() throws IOException {
        Files.createDirectories(dir.resolve("etcd-1/member/snap/db"));
        member("etcd-2", 3, 2);
        assertThat(keys(dir)).containsExactly(FIRST, "2");
        Backup.open(dir, null, Backup.Damage.SALVAGE, invocation).close();
        assertThat(printed.toString(ISO_8859_1))
                .containsSubsequence("because", "etcd-1", "Reading", "etcd-2", "skipped", "etcd-1");
        try (var _ = database(dir.resolve("etcd-3/member/snap/db"), 3)) {
            assertRefused(dir, "in use");
        }
    }

    @Test
    void aDatabaseThatBeginsWithTextIsSalvaged() throws IOException {
        int pageBytes = 4096;
        int metaPages = 2;
        byte[] snapshot = snapshot();
        int textPages = 32;
        ByteBuffer pages =
                ByteBuffer.allocate(textPages * pageBytes + snapshot.length)
                        .order(ByteOrder.LITTLE_ENDIAN);
        pages.put(bytes("log\n".repeat(textPages * pageBytes / "log\n".length()))).put(snapshot);
        // A page begins with its own number, and the text has shifted all pages.
        for (int page = textPages + metaPages; page < pages.capacity() / pageBytes; page++) {
            pages.putLong(page * pageBytes, page);
        }
        assertSalvaged(file(pages.array()), "its beginning is damaged", FIRST);
        assertSalvaged(file(tar(Map.of("a.db", pages.array()))), "its beginning is damaged", FIRST);
    }

    @Test
    void adviceNamesTheFileIfAllShellsReadItAlike() {
        assertThat(
                        Stream.of("a.xz", "-a", "a (1)", "$(a)")
                                .map(name -> Advice.naming(Path.of(name), "FILE")))
                .containsExactly("a.xz", "./-a", "\"a (1)\"", "FILE");
    }

    private void assertSalvaged(Path source, String cause, String key) {
        assertRefused(source, Advice.naming(source, "`jarnetes open FILE --salvage`"));
        assertThatThrownBy(
                        () -> Backup.open(source, null, Backup.Damage.REFUSE, invocation).close())
                .hasMessageContainingAll(cause, "; --salvage reads");
        try (Backup backup = Backup.open(source, null, Backup.Damage.SALVAGE, invocation)) {
            assertThat(backup.store().get(key, 0)).isNotNull();
        }
    }
}
