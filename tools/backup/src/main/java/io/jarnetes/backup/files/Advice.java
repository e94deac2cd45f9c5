package io.jarnetes.backup.files;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Puts a file's name into the command that an error recommends. */
final class Advice {
    private Advice() {}

    /**
     * Replaces the word FILE, unless the name needs quoting that differs between shells.
     *
     * @param file null for an entry of an archive, or a pipe
     */
    static String naming(@Nullable Path file, String text) {
        if (file == null) {
            return text.contains("FILE") ? text + " (first unpack or save it as FILE)" : text;
        }
        String name = file.toString().replaceFirst("^-", "./-");
        if (name.matches("[\\p{L}\\w./:+-]+")) {
            return text.replace("FILE", name);
        }
        return name.matches("[\\p{L}\\w./:+ ()~\\\\-]+(?<!\\\\)")
                ? text.replace("FILE", '"' + name + '"')
                : text;
    }
}
