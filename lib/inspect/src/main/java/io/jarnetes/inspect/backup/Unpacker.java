package io.jarnetes.inspect.backup;

import io.jarnetes.inspect.InspectException;
import io.jarnetes.inspect.TemporaryFolder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** Unpacks a gzip or zip file into temporary files, whose names never come from the archive. */
final class Unpacker {
    /** Twice the largest database that etcd recommends. */
    static final long LIMIT_BYTES = 16L << 30;

    static final int BUFFER_BYTES = 64 << 10;

    private static final long ENTRY_LIMIT_BYTES = 16 << 20;

    private final Path source;
    private final TemporaryFolder folder;
    private final Steps steps;
    private final long limitBytes;

    private interface Progress {
        void after(long writtenBytes) throws IOException;
    }

    Unpacker(Path source, TemporaryFolder folder, Steps steps, long limitBytes) {
        this.source = source;
        this.folder = folder;
        this.steps = steps;
        this.limitBytes = limitBytes;
    }

    Path gzip() throws IOException {
        steps.begin("Unpacking " + source);
        try (SeekableByteChannel file = Files.newByteChannel(source);
                InputStream in = new GZIPInputStream(Channels.newInputStream(file), BUFFER_BYTES)) {
            long size = file.size();
            byte[] head = in.readNBytes(FileKind.HEAD_BYTES);
            requireDatabase(FileKind.of(head));
            Path target = folder.newFile(BackupFile.DATABASE);
            copy(head, in, target, limitBytes, _ -> steps.reached(file.position(), size));
            return target;
        }
    }

    /** Unpacks the entry that is a database: k3s and RKE2 name it after the node and the time. */
    Path zip() throws IOException {
        steps.begin("Unpacking " + source);
        try (ZipFile zip = new ZipFile(source.toFile())) {
            List<ZipEntry> databases = new ArrayList<>();
            FileKind other = FileKind.FOREIGN;
            for (ZipEntry entry : zip.stream().toList()) {
                try (InputStream in = zip.getInputStream(entry)) {
                    FileKind kind = FileKind.of(in.readNBytes(FileKind.HEAD_BYTES));
                    if (kind == FileKind.BBOLT) {
                        databases.add(entry);
                    } else if (zip.size() == 1 || kind == FileKind.SQLITE) {
                        other = kind;
                    }
                }
            }
            if (databases.isEmpty()) {
                requireDatabase(other);
            }
            if (databases.size() > 1) {
                throw new InspectException(
                        "%s holds %d databases; unpack it, and name one of them"
                                .formatted(source, databases.size()));
            }
            return copy(zip, databases.getFirst(), BackupFile.DATABASE, limitBytes);
        }
    }

    @Nullable Path entry(String name) throws IOException {
        try (ZipFile zip = new ZipFile(source.toFile())) {
            ZipEntry entry = zip.getEntry(name);
            return entry == null
                    ? null
                    : copy(zip, entry, name.replace('/', '-'), ENTRY_LIMIT_BYTES);
        }
    }

    private void requireDatabase(FileKind kind) {
        if (kind.refusal != null) {
            throw new InspectException("what " + source + " holds " + kind.refusal);
        }
    }

    private Path copy(ZipFile zip, ZipEntry entry, String name, long limit) throws IOException {
        requireWithin(entry.getSize(), limit);
        Path target = folder.newFile(name);
        try (CheckedInputStream in =
                new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
            copy(new byte[0], in, target, limit, done -> steps.reached(done, entry.getSize()));
            if (in.getChecksum().getValue() != entry.getCrc()) {
                throw new ZipException("an entry doesn't match its checksum");
            }
        }
        return target;
    }

    private void copy(byte[] head, InputStream rest, Path target, long limit, Progress progress)
            throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        try (OutputStream out = Files.newOutputStream(target)) {
            write(out, head, head.length);
            long done = head.length;
            for (int count; (count = rest.readNBytes(buffer, 0, buffer.length)) > 0; ) {
                done += count;
                requireWithin(done, limit);
                write(out, buffer, count);
                progress.after(done);
            }
        }
    }

    private void write(OutputStream out, byte[] bytes, int count) {
        try {
            out.write(bytes, 0, count);
        } catch (IOException e) {
            throw folder.unwritable(e);
        }
    }

    private void requireWithin(long bytes, long limit) {
        if (bytes > limit) {
            throw new InspectException(
                    "%s unpacks to more than the limit of %s; unpack it yourself, and name the result"
                            .formatted(
                                    source,
                                    limit >= 1 << 30
                                            ? (limit >> 30) + " GiB"
                                            : (limit >> 20) + " MiB"));
        }
    }
}
