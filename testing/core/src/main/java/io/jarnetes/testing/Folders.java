package io.jarnetes.testing;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lists and deletes folders. */
final class Folders {

    private Folders() {}

    /** The entries of a folder, in order; none if it can't be read. */
    static List<Path> below(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** The folders whose {@code bin} has a program that is on the PATH, perhaps through a link. */
    static List<Path> installedOnPath(Map<String, String> env, String program) {
        List<Path> homes = new ArrayList<>();
        for (String folder : env.getOrDefault("PATH", "").split(File.pathSeparator)) {
            for (String name : List.of(program, program + ".exe")) {
                try {
                    // Windows allows quotes around an entry.
                    Path file = Path.of(folder.replace("\"", ""), name).toRealPath();
                    homes.add(file.resolve("../..").normalize());
                } catch (IOException | InvalidPathException e) {
                    // The program isn't here, or the tests couldn't use it.
                }
            }
        }
        return homes;
    }

    /** Deletes a folder with everything in it, if it exists. */
    static void delete(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
