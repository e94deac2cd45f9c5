package io.jarnetes.os;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Lists and deletes folders. */
public final class Folders {

    private static final Set<String> CLUTTER =
            Set.of(
                    ".ds_store",
                    ".localized",
                    "icon\r",
                    ".appledouble",
                    "__macosx",
                    ".spotlight-v100",
                    ".fseventsd",
                    ".temporaryitems",
                    ".trashes",
                    "thumbs.db",
                    "ehthumbs.db",
                    "desktop.ini",
                    "$recycle.bin",
                    "system volume information",
                    ".directory",
                    "lost+found");

    private Folders() {}

    /**
     * Whether a file manager or the system creates files of this name by itself. On a disk without
     * extended attributes, macOS puts {@code ._NAME} beside each file.
     */
    public static boolean isClutter(String name) {
        return name.startsWith("._") || CLUTTER.contains(name.toLowerCase(Locale.ROOT));
    }

    public static boolean isClutter(Path file) {
        return isClutter(String.valueOf(file.getFileName()));
    }

    /** Like {@link Files#list}, but without {@linkplain #isClutter(String) clutter}. */
    @SuppressWarnings("StreamResourceLeak") // the caller closes it
    public static Stream<Path> list(Path folder) throws IOException {
        return Files.list(folder).filter(file -> !isClutter(file));
    }

    /** Like {@link Files#deleteIfExists}, but files that are clutter don't count. */
    public static boolean deleteIfEmpty(Path path) throws IOException {
        try {
            return Files.deleteIfExists(path);
        } catch (DirectoryNotEmptyException e) {
            List<Path> files;
            try (Stream<Path> all = Files.list(path)) {
                files = all.toList();
            }
            // Folders such as lost+found may hold the user's files.
            if (!files.stream().allMatch(file -> isClutter(file) && !Files.isDirectory(file))) {
                throw e;
            }
            delete(path);
            return true;
        }
    }

    /** Deletes a file, or a directory with everything in it. */
    public static void delete(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                // macOS deletes ._NAME together with NAME.
                Files.deleteIfExists(file);
            }
        }
    }
}
