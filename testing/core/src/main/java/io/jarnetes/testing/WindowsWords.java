package io.jarnetes.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Quotes arguments for Windows, where a program gets one line and splits it by the rules of C
 * programs. {@link ProcessBuilder} doesn't escape quotes, but it leaves a quoted word as it is.
 *
 * <p>The library for Java tests can't depend on our other modules, so this file exists both there
 * and in {@code lib/os}. An architecture test keeps the two equal.
 */
final class WindowsWords {

    /** Outside quotes, java.exe and Git's tools expand patterns, and batch files obey operators. */
    private static final Pattern SPECIAL = Pattern.compile("[\\s\"'*?{\\[&|<>^]");

    private WindowsWords() {}

    /** The command for a {@link ProcessBuilder}, which quotes the program's own name correctly. */
    static List<String> quoted(List<String> command) {
        // With this setting Java escapes quotes itself, and refuses words that are escaped already.
        String lenient = System.getProperty("jdk.lang.Process.allowAmbiguousCommands");
        if ("false".equalsIgnoreCase(lenient)) {
            return command;
        }
        List<String> words = new ArrayList<>();
        for (String word : command) {
            words.add(!words.isEmpty() && SPECIAL.matcher(word).find() ? inQuotes(word) : word);
        }
        return words;
    }

    /** Backslashes are doubled only before a quote, which may be the closing one. */
    private static String inQuotes(String word) {
        return '"' + word.replaceAll("(\\\\++)(?=\"|\\z)", "$1$1").replace("\"", "\\\"") + '"';
    }
}
