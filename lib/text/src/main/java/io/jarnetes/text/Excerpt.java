package io.jarnetes.text;

/** Shortens what another program has sent, before it goes into an error or a log. */
public final class Excerpt {

    /** Enough for any message that a person reads, such as a list of violated policies. */
    public static final int MAX_CHARACTERS = 16 * 1024;

    private Excerpt() {}

    /** The text, or its beginning followed by "...". */
    public static String of(String text) {
        if (text.length() <= MAX_CHARACTERS) {
            return text;
        }
        boolean splitsPair = Character.isLowSurrogate(text.charAt(MAX_CHARACTERS));
        return text.substring(0, MAX_CHARACTERS - (splitsPair ? 1 : 0)) + "...";
    }
}
