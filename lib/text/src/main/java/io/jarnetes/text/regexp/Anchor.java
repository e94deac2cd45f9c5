package io.jarnetes.text.regexp;

/** A condition on a position between two characters. */
enum Anchor {
    TEXT_START,
    TEXT_END,
    LINE_START,
    LINE_END,
    WORD_BOUNDARY,
    NO_WORD_BOUNDARY;

    boolean holds(String text, int at) {
        return switch (this) {
            case TEXT_START -> at == 0;
            case TEXT_END -> at == text.length();
            case LINE_START -> at == 0 || text.charAt(at - 1) == '\n';
            case LINE_END -> at == text.length() || text.charAt(at) == '\n';
            case WORD_BOUNDARY -> isWord(text, at - 1) != isWord(text, at);
            case NO_WORD_BOUNDARY -> isWord(text, at - 1) == isWord(text, at);
        };
    }

    private static boolean isWord(String text, int at) {
        return at >= 0 && at < text.length() && NamedClasses.WORD.test(text.charAt(at));
    }
}
