package io.jarnetes.backup.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.backup.InspectException;
import io.jarnetes.backup.files.Contents.Found;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.directory.TemporaryFolder;
import io.jarnetes.os.Folders;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StreamCorruptedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Unpacks the databases and WALs from gzip, tar and zip, in any nesting, into temporary files. Only
 * the hexadecimal names of a WAL's files come from the archive. A damaged archive gives what it
 * has, and its failure is noted.
 */
final class Unpacker {
    /** Twice the largest database that etcd recommends. */
    static final long LIMIT_BYTES = 16L << 30;

    static final int BUFFER_BYTES = 64 << 10;

    /** A file of a WAL, with the member's folder. */
    static final Pattern SEGMENT =
            Pattern.compile("(.*?)(?:/wal)?/([0-9a-f]{16}-[0-9a-f]{16}\\.wal)");

    private static final String FIRST_SEGMENT = "0000000000000000-0000000000000000.wal";
    private static final String MEMBER_DATABASE = "/snap/db";
    private static final long EXTRA_LIMIT_BYTES = 16 << 20;
    private static final int DEPTH_LIMIT = 6;
    private static final int FILE_LIMIT = 2000;
    private static final int NAME_LIMIT = 1000;

    private final Contents contents;
    private final TemporaryFolder folder;
    private final Steps steps;
    private final boolean salvage;
    private final long limitBytes;
    private long readBytes;
    private long writtenBytes;
    private int files;
    private int depth;

    Unpacker(
            Contents contents,
            TemporaryFolder folder,
            Steps steps,
            boolean salvage,
            long limitBytes) {
        this.contents = contents;
        this.folder = folder;
        this.steps = steps;
        this.salvage = salvage;
        this.limitBytes = limitBytes;
    }

    /** The name of an entry, which is kept from controlling the terminal. */
    static String inside(String archive, String entry) {
        return Arrays.stream(
                        entry.substring(Math.max(0, entry.length() - NAME_LIMIT)).split("[/\\\\]"))
                .filter(part -> !part.isEmpty() && !part.equals("."))
                .collect(Collectors.joining("/", archive + "/", ""))
                .replaceAll("\\p{Cc}", "?");
    }

    /**
     * @param named whether the user has named this file, and not only its folder
     */
    void file(String name, Path file, boolean named) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            steps.expect(Files.size(file));
            Layer layer = new Layer(name, in, Files.size(file));
            if (named) {
                content(layer, file, true);
            } else {
                entry(layer, file);
            }
        }
    }

    void stream(String name, InputStream in) {
        content(new Layer(name, in, 0), null, true);
    }

    /** A member's files are known by their names, so that damaged ones are found too. */
    private void entry(Layer in, @Nullable Path file) {
        String name = in.name;
        String last = name.substring(name.lastIndexOf('/') + 1);
        Matcher segment = SEGMENT.matcher(name);
        if (file == null && name.endsWith(MEMBER_DATABASE)) {
            Found member = member(name.substring(0, name.length() - MEMBER_DATABASE.length()));
            contents.members.put(
                    member.name(),
                    new Found(member.name(), keep(in, null, limitBytes), member.wal(), true));
        } else if (segment.matches()) {
            segment(in, member(segment.group(1)), segment.group(2));
        } else if (last.equals(BackupFile.ENCRYPTION)
                || last.equals(BackupFile.SETTINGS)
                || name.endsWith(BackupFile.KEYS_OF_UP)) {
            contents.extras.put(name, keep(in, file, EXTRA_LIMIT_BYTES));
        } else if (name.matches(".*/resources/[^/]+/(cluster|namespaces)/.*\\.json")) {
            String archive = name.substring(0, name.lastIndexOf("/resources/"));
            contents.refuse(
                    archive,
                    new InspectException(
                            archive
                                    + " is a backup of Velero, not of etcd; tar unpacks its objects as JSON"));
        } else if (!Folders.isClutter(last)) {
            content(in, file, false);
        }
    }

    /**
     * @param file has the same bytes as the stream, which then needn't be copied
     */
    private void content(Layer in, @Nullable Path file, boolean named) {
        if (++depth > DEPTH_LIMIT) {
            throw beyond(in.name, "is packed too many times");
        }
        try {
            FileKind kind = in.kind();
            switch (kind) {
                case BBOLT -> snapshot(in, file, contents.snapshots);
                case GZIP -> gzip(in, named);
                case TAR -> tar(in);
                case ZIP -> zip(in.name, keep(in, file, limitBytes), file);
                default -> other(kind, in, file, named);
            }
        } catch (IOException e) {
            failed(in.name, e);
        } finally {
            depth--;
        }
    }

    private void other(FileKind kind, Layer in, @Nullable Path file, boolean named) {
        boolean large = !in.ended;
        if (kind == FileKind.WAL) {
            if (named) {
                Matcher segment = SEGMENT.matcher(inside("", in.name));
                segment(in, member(in.name), segment.matches() ? segment.group(2) : FIRST_SEGMENT);
            }
        } else if (named || kind.mayBeBackup(in.name, large, file != null)) {
            if (large ? kind.isKnown() : kind != FileKind.UNKNOWN) {
                contents.refuse(in.name, kind, file);
                return;
            }
            contents.refuse(in.name, new DamageException(in.name + " " + FileKind.UNKNOWN.refusal));
            if (salvage) {
                snapshot(in, file, contents.unrecognised);
            }
        }
    }

    /** Further snapshots are only named in an error, so they aren't unpacked. */
    private void snapshot(Layer in, @Nullable Path file, List<Found> found) {
        count(in.name);
        Path database =
                found.isEmpty() && contents.snapshots.isEmpty() ? keep(in, file, limitBytes) : null;
        found.add(new Found(in.name, database, null, file == null));
    }

    private Found member(String name) {
        Found known = contents.members.get(name);
        // Nothing may be added to a folder of the user's, even if it has the same name.
        return known != null && known.packed() ? known : new Found(name, null, null, true);
    }

    private void segment(Layer in, Found member, String fileName) {
        Path copy = keep(in, null, limitBytes);
        Path wal = member.wal() == null ? copy.resolveSibling("wal-" + files) : member.wal();
        try {
            Files.createDirectories(wal);
            Files.move(copy, wal.resolve(fileName), StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw folder.unwritable(e);
        }
        contents.members.put(member.name(), new Found(member.name(), member.database(), wal, true));
    }

    private void gzip(Layer packed, boolean named) throws IOException {
        try (InputStream in = new GZIPInputStream(packed, BUFFER_BYTES)) {
            content(new Layer(packed.name, in, 0), null, named);
        }
    }

    private void tar(Layer packed) throws IOException {
        CheckedTar tar = new CheckedTar(packed);
        for (String name; (name = tar.next()) != null; ) {
            wholeEntry(new Layer(inside(packed.name, name), tar.file(), 0));
        }
        // The checksum of gzip follows the end of the archive.
        packed.transferTo(OutputStream.nullOutputStream());
    }

    /** Skips the rest of the entry here, where the limits and Ctrl-C apply. */
    private void wholeEntry(Layer in) throws IOException {
        entry(in, null);
        in.transferTo(OutputStream.nullOutputStream());
    }

    private void zip(String name, Path file, @Nullable Path original) throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile(), ISO_8859_1)) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                try (CheckedInputStream in =
                        new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
                    Layer layer = new Layer(inside(name, entry.getName()), in, entry.getSize());
                    entry(layer, null);
                    if (layer.ended && in.getChecksum().getValue() != entry.getCrc()) {
                        failed(layer.name, new ZipException("it doesn't match its checksum"));
                    }
                }
            }
        } catch (ZipException e) {
            if (Sentence.of(e)
                    .matches(".*CEN header \\((encrypted entry|bad compression method).*")) {
                // unzip can read neither AES nor LZMA.
                String why =
                        " is a zip with a password or an unusual compression; run `7z x FILE`, and name the result";
                contents.refuse(name, new InspectException(name + Advice.naming(original, why)));
                return;
            }
            failed(name, e);
            if (salvage) {
                zipWithoutTable(name, file);
            }
        }
    }

    /** A zip's table of contents is at its end, but each entry has a header too. */
    private void zipWithoutTable(String name, Path file) throws IOException {
        try (ZipInputStream zip =
                new ZipInputStream(
                        new BufferedInputStream(Files.newInputStream(file)), ISO_8859_1)) {
            for (ZipEntry entry; (entry = zip.getNextEntry()) != null; ) {
                wholeEntry(new Layer(inside(name, entry.getName()), zip, 0));
            }
        } catch (IllegalArgumentException e) {
            throw new StreamCorruptedException(Sentence.of(e));
        }
    }

    private void failed(String name, IOException failure) {
        count(name);
        String why = Sentence.of(failure);
        boolean cut = failure instanceof EOFException || why.contains("END header not found");
        contents.failures.putIfAbsent(
                name, cut ? DamageException.cut(name) : DamageException.damaged(name, why));
    }

    private Path keep(Layer in, @Nullable Path file, long limit) {
        if (file != null) {
            return file;
        }
        count(in.name);
        Path target = folder.newFile("unpacked-" + files);
        byte[] buffer = new byte[BUFFER_BYTES];
        try (OutputStream out = Files.newOutputStream(target)) {
            for (int count; (count = in.readNBytes(buffer, 0, buffer.length)) > 0; ) {
                writtenBytes += count;
                requireWithin(in.name, in.done, limit);
                requireWithin(in.name, writtenBytes, limitBytes);
                steps.expect(writtenBytes);
                out.write(buffer, 0, count);
            }
        } catch (IOException e) {
            throw folder.unwritable(e);
        }
        return target;
    }

    private void count(String name) {
        if (++files > FILE_LIMIT) {
            throw beyond(name, "is one of too many files");
        }
    }

    private static void requireWithin(String name, long bytes, long limit) {
        if (bytes > limit) {
            throw beyond(
                    name,
                    "unpacks to more than the limit of "
                            + (limit >= 1 << 30 ? (limit >> 30) + " GiB" : (limit >> 20) + " MiB"));
        }
    }

    private static InspectException beyond(String name, String limit) {
        return new InspectException(
                name + " " + limit + "; unpack it yourself, and name the result");
    }

    /** A file, an archive or an entry, as a stream that ends at its first failure. */
    private final class Layer extends InputStream {
        final String name;
        private final InputStream in;
        private final long size;
        private ByteArrayInputStream head = new ByteArrayInputStream(new byte[0]);
        long done;
        boolean ended;

        /**
         * @param size for the progress; 0 if it isn't known
         */
        Layer(String name, InputStream in, long size) {
            this.name = name;
            this.in = in;
            this.size = size;
        }

        FileKind kind() throws IOException {
            byte[] bytes = readNBytes(FileKind.HEAD_BYTES);
            head = new ByteArrayInputStream(bytes);
            return FileKind.of(bytes);
        }

        @Override
        public int read() throws IOException {
            byte[] one = readNBytes(1);
            return one.length == 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        /** Some versions of GZIPInputStream look for a further part only if bytes are available. */
        @Override
        public int available() {
            return ended ? head.available() : 1;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
            if (ended || head.available() > 0) {
                return head.read(buffer, offset, length);
            }
            int count = -1;
            try {
                count = in.read(buffer, offset, length);
            } catch (IOException e) {
                failed(name, e);
            } catch (StackOverflowError e) {
                // Commons Compress recurses once for each part of a sparse file.
                throw beyond(name, "has too many holes");
            }
            ended = count < 0;
            done += Math.max(0, count);
            readBytes += Math.max(0, count);
            // Skipped entries take time too. Each layer around a byte counts it again.
            requireWithin(name, readBytes / DEPTH_LIMIT, limitBytes);
            steps.requireWanted();
            if (size > 0) {
                steps.reached(done, size);
            }
            return count;
        }
    }
}
