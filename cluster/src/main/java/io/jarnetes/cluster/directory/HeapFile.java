package io.jarnetes.cluster.directory;

import io.jarnetes.apiserver.server.capacity.Stored;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** {@code jarnetes.heap}: how much a large cluster has stored, and the heap that has held it. */
public record HeapFile(long heapBytes, Stored stored) {

    public static Path path(Path dir) {
        return dir.resolve("jarnetes.heap");
    }

    /** Empty if the file is missing or damaged, because a start works without it. */
    public static Optional<HeapFile> read(Path dir) {
        try {
            String[] words = Files.readString(path(dir)).strip().split(" ", -1);
            if (words.length != 3) {
                return Optional.empty();
            }
            Stored stored = new Stored(Long.parseLong(words[1]), Long.parseLong(words[2]));
            return Optional.of(new HeapFile(Long.parseLong(words[0]), stored));
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    public void write(Path dir) throws IOException {
        PrivateFile.write(
                path(dir), heapBytes + " " + stored.objects() + " " + stored.bytes() + "\n");
    }
}
