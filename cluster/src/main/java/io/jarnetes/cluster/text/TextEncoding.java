package io.jarnetes.cluster.text;

/**
 * Checks file names with characters beyond ASCII. The JVM decodes them by the locale with which it
 * was started, which can't be changed later. Our launchers set a suitable one; {@code java -jar}
 * without a locale has none.
 */
public final class TextEncoding {

    private static final String UNREADABLE = "\ufffd";

    private TextEncoding() {}

    /**
     * Returns a word of the command line, or a path, unchanged.
     *
     * @throws UserException if some of its characters were lost
     */
    public static String readable(String text) {
        if (text.contains(UNREADABLE)) {
            throw new UserException(
                    "\"%s\" has characters beyond ASCII, which Java can't read in the locale of this shell: set LC_ALL=C.UTF-8 and try again"
                            .formatted(text.replace(UNREADABLE, "?")));
        }
        return text;
    }
}
