package io.jarnetes.backup.salvage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/** An endless array of slices of the source's files, which are empty at first. */
final class Slices {
    private final MappedFiles files;
    private final Column places = new Column();
    private final Column lengths = new Column();

    Slices(MappedFiles files) {
        this.files = files;
    }

    MemorySegment get(int index) {
        return files.slice(places.get(index), lengths.get(index));
    }

    void set(int index, MemorySegment slice) {
        places.set(index, files.place(slice));
        lengths.set(index, slice.byteSize());
    }

    static MemorySegment of(String text) {
        return MemorySegment.ofArray(text.getBytes(ISO_8859_1));
    }

    static byte[] bytes(MemorySegment slice) {
        return slice.toArray(ValueLayout.JAVA_BYTE);
    }

    static String text(MemorySegment slice) {
        return new String(bytes(slice), ISO_8859_1);
    }

    static int compare(MemorySegment a, MemorySegment b) {
        long at = a.mismatch(b);
        if (at < 0 || at == a.byteSize() || at == b.byteSize()) {
            return Long.compare(a.byteSize(), b.byteSize());
        }
        return Byte.compareUnsigned(
                a.get(ValueLayout.JAVA_BYTE, at), b.get(ValueLayout.JAVA_BYTE, at));
    }
}
