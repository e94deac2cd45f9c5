package io.jarnetes.backup.registry;

import java.util.regex.Pattern;

/** Keeps what is stored in etcd from controlling a terminal. */
public final class Printable {
    /** Control characters, and those that break a line or reverse the direction of writing. */
    private static final String CONTROLS = "\\p{Cc}\\u2028-\\u202e\\u2066-\\u2069";

    private static final Pattern IN_LINE = Pattern.compile("[" + CONTROLS + "]");
    private static final Pattern IN_TEXT = Pattern.compile("[" + CONTROLS + "&&[^\\n\\t]]");

    private Printable() {}

    public static String line(String text) {
        return escaped(IN_LINE, text);
    }

    /** Keeps line feeds and tabs. JSON stays valid and keeps its meaning. */
    public static String text(String text) {
        return escaped(IN_TEXT, text);
    }

    private static String escaped(Pattern controls, String text) {
        return controls.matcher(text)
                .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }
}
