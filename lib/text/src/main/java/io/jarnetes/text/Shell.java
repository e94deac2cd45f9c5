package io.jarnetes.text;

import java.util.List;
import java.util.stream.Collectors;

/** Quotes words for a POSIX shell. */
public final class Shell {

    private Shell() {}

    /** The word itself if it has no special characters, otherwise in single quotes. */
    public static String quoted(String word) {
        if (word.matches("[A-Za-z0-9_./:=,@%+-]+")) {
            return word;
        }
        return "'" + word.replace("'", "'\\''") + "'";
    }

    public static String line(List<String> words) {
        return words.stream().map(Shell::quoted).collect(Collectors.joining(" "));
    }
}
