package io.jarnetes.backup.files;

import io.jarnetes.backup.InspectException;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StreamCorruptedException;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Adds the checks that Commons Compress lacks: it accepts a wrong checksum and an archive that is
 * cut between two files, and it reads headers of any size and number recursively into memory. Also
 * avoids its faults with sparse files, which the tar of macOS makes of etcd's.
 */
final class CheckedTar {
    private static final int BLOCK_BYTES = 512;
    private static final int HEADER_LIMIT_BYTES = 512 << 10;

    private final Archive tar;
    private boolean inHeader;
    private long headerBytes;

    /** The length of a sparse file's map, which alone the library reads byte by byte. */
    private long mapBytes;

    CheckedTar(InputStream in) {
        tar = new Archive(new Source(in));
    }

    /** The current file, which must be read to its end before the next one. */
    InputStream file() {
        return tar;
    }

    /** Moves to the next file, and returns its name; null at the end. */
    @Nullable String next() throws IOException {
        for (TarArchiveEntry entry; (entry = header()) != null; ) {
            if (!entry.isCheckSumOK()) {
                throw malformed();
            }
            // Whatever has content goes to the caller, which limits how much is read.
            if (!entry.isDirectory() && entry.getRealSize() > 0 || isRegular(entry)) {
                return entry.getName();
            }
        }
        return null;
    }

    private static boolean isRegular(TarArchiveEntry entry) {
        return entry.isFile() && !entry.isLink() && !entry.isSymbolicLink();
    }

    private @Nullable TarArchiveEntry header() throws IOException {
        inHeader = true;
        headerBytes = 0;
        mapBytes = 0;
        try {
            return tar.getNextEntry();
        } catch (EOFException e) {
            if (tar.sawEndMarker()) {
                return null;
            }
            throw e;
        } catch (InspectException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw malformed();
        } finally {
            inHeader = false;
        }
    }

    private static IOException malformed() {
        return new StreamCorruptedException("a header of the tar archive is invalid");
    }

    private static final class Archive extends TarArchiveInputStream {
        Archive(InputStream in) {
            super(in, BLOCK_BYTES, BLOCK_BYTES, "UTF-8", /* lenient= */ true);
        }

        /** The library reads on after the marker, for padding that an archive needn't have. */
        boolean sawEndMarker() {
            return isAtEOF();
        }
    }

    private final class Source extends FilterInputStream {
        Source(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            mapBytes++;
            return Byte.toUnsignedInt(readNBytes(1)[0]);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            if (inHeader && length == BLOCK_BYTES && mapBytes > 0 && mapBytes % BLOCK_BYTES == 0) {
                // The library skips padding even after a map that fills its last block.
                mapBytes = 0;
                return length;
            }
            // In a sparse file, the library takes a short read for the beginning of a hole.
            int count = in.readNBytes(buffer, offset, length);
            TarArchiveEntry entry = tar.getCurrentEntry();
            boolean plainFile = !inHeader && entry != null && !entry.isSparse();
            if (count < length && (count == 0 || !plainFile)) {
                throw new EOFException();
            }
            headerBytes += count;
            if (inHeader && headerBytes > HEADER_LIMIT_BYTES) {
                throw malformed();
            }
            return count;
        }
    }
}
