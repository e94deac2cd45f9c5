package io.jarnetes.backup.values;

import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.os.UserShell;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.Utf8;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts between keys, which have a char for each byte, and printable text. Other bytes are
 * written as {@code \xNN} and a backslash is doubled, so every key has a text of its own, and none
 * can hide a part of itself or reverse the direction of writing.
 */
public final class KeyText {
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:\\\\|x(\\p{XDigit}{2}))");

    private KeyText() {}

    public static String of(String key) {
        StringBuilder text = new StringBuilder(key.length());
        for (int at = 0; at < key.length(); at++) {
            char first = key.charAt(at);
            if (first >= ' ' && first <= '~') {
                text.append(first).append(first == '\\' ? "\\" : "");
                continue;
            }
            int rune = Utf8.text(key.substring(at, Math.min(at + 4, key.length()))).codePointAt(0);
            String bytes = Utf8.encode(Character.toString(rune));
            if (GoQuote.isPrintable(rune) && key.startsWith(bytes, at)) {
                text.appendCodePoint(rune);
                at += bytes.length() - 1;
            } else {
                text.append("\\x").append(HexFormat.of().toHexDigits((byte) first));
            }
        }
        return text.toString();
    }

    /** The key of a text. A backslash that begins no escape stands for itself. */
    public static String parse(String text) {
        return ESCAPE.matcher(Utf8.encode(text))
                .replaceAll(escape ->
                        Matcher.quoteReplacement(
                                escape.group(1) == null
                                        ? "\\"
                                        : Character.toString(
                                                HexFormat.fromHexDigits(escape.group(1)))));
    }

    /** Whether {@link #quoted} can write the key: only bash and zsh have escapes for any byte. */
    public static boolean canQuote(String key) {
        return ShellSyntax.current().shell() == UserShell.SH || !of(key).contains("\\");
    }

    /** The key as one word for the user's shell. */
    public static String quoted(String key) {
        String text = of(key);
        ShellSyntax syntax = ShellSyntax.current();
        return syntax.shell() == UserShell.SH && text.contains("\\")
                ? "$'" + text.replace("'", "\\x27").replace("!", "\\x21") + "'"
                : syntax.quoted(Utf8.text(key));
    }

    /** The key as an argument of {@code jarnetes registry}, for the user's shell. */
    public static String argument(String key) {
        return ShellSyntax.current().quoted(of(key));
    }
}
