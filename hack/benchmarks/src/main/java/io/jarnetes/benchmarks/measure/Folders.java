package io.jarnetes.benchmarks.measure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Copies, deletes and caches data directories. */
public final class Folders {
    private Folders() {}

    /** Creates a folder with its contents. */
    public interface Filler {
        void fill(Path folder) throws IOException, InterruptedException;
    }

    /** Fills the folder, unless an earlier run has done that to the end. */
    public static Path once(Path folder, Filler filler) throws IOException, InterruptedException {
        if (!Files.exists(folder)) {
            Progress.say("preparing " + folder + ", once");
            Path unfinished = folder.resolveSibling(folder.getFileName() + ".unfinished");
            delete(unfinished);
            filler.fill(unfinished);
            Files.move(unfinished, folder);
        }
        return folder;
    }

    /** Waits for the disk, too: otherwise the first sync of a measured program would do that. */
    public static Path copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path path : all.toList()) {
                Path copy = Files.copy(path, to.resolve(from.relativize(path)));
                try (FileChannel channel = FileChannel.open(copy)) {
                    channel.force(false);
                }
            }
        }
        return to;
    }

    /** The size of the chosen files in a folder that is in use, and in its subfolders. */
    public static double mib(Path folder, Predicate<Path> chosen) throws IOException {
        double bytes = 0;
        try (Stream<Path> all = Files.list(folder)) {
            for (Path path : all.toList()) {
                if (Files.isDirectory(path)) {
                    bytes += mib(path, chosen) * (1 << 20);
                } else if (chosen.test(path)) {
                    // Unlike Files.size, this is 0 for a file that has just been deleted.
                    bytes += path.toFile().length();
                }
            }
        }
        return bytes / (1 << 20);
    }

    /** Deletes a folder and everything in it, if it exists. */
    public static void delete(Path folder) {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + folder, e);
        }
    }
}
