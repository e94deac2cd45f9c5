package io.jarnetes.apiserver.formats.regexp;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One pass over an expression that enforces the limits before RE2/J sees it. Invalid syntax is
 * passed on, for RE2/J to refuse.
 */
final class Scan {
    /** In instructions. Go allows 3.3 million, which take 128 MiB. */
    static final int MAX_SIZE = 100_000;

    /** RE2/J's parser takes quadratic time. */
    private static final int MAX_LENGTH = 30_000;

    private static final int MAX_COPIES = 1000;
    private static final int MAX_HEIGHT = 1000;

    // RE2/J copies a table for each Unicode class, and folds a range character by character.
    private static final int SIZE_OF_UNICODE_CLASS = 200;
    private static final int FOLDS_PER_INSTRUCTION = 64;
    private static final int LAST_FOLDED = 0x1044f;

    private static final String TOO_LARGE = "expression too large";
    private static final String TOO_DEEP = "expression nests too deeply";

    private static final Pattern REPETITION =
            Pattern.compile("(?:[*+?]|\\{(0|[1-9]\\d*+)(,(0|[1-9]\\d*+)?)?})\\??");
    private static final Pattern CAPTURE = Pattern.compile("\\((?:\\?P?<\\w++>|(?!\\?))");
    private static final Pattern FLAGS = Pattern.compile("\\(\\?([imsU]*+)(-[imsU]++|)([:)])");
    private static final Pattern UNICODE_CLASS = Pattern.compile("(?s)\\\\[pP](?:\\{[^}]*+}?|.)");
    private static final Pattern ASCII_CLASS = Pattern.compile("\\\\[dDsSwW]|\\[:\\^?[a-z]++:]");
    private static final Pattern HEX =
            Pattern.compile("x(?:\\{0*(\\p{XDigit}{1,6})}|(\\p{XDigit}{2}))");
    private static final Pattern BAD_HEX = Pattern.compile("(?s)x(?:\\{[^}]*+|.{0,2})");
    private static final Pattern OCTAL = Pattern.compile("[0-7]{1,3}");

    /**
     * @param safeText what RE2/J may compile; with a refusal, only the part before it
     * @param size bounds the depth of RE2/J's recursion
     */
    record Result(String safeText, long size, @Nullable RegexpException refusal) {}

    private record Group(
            boolean captures, boolean foldsOutside, List<Extent> choices, List<Extent> parts) {}

    private final String text;
    private final Matcher token;
    private final StringBuilder safeText = new StringBuilder();
    private final Deque<Group> groups = new ArrayDeque<>();
    private int at;
    private int endOfRepetition = -1;
    private boolean folds;
    private long sizeOfTables;

    private Scan(String text) {
        this.text = text;
        this.token = REPETITION.matcher(text);
    }

    static Result of(String expression) {
        if (expression.length() > MAX_LENGTH) {
            throw new RegexpException(TOO_LARGE, expression);
        }
        return new Scan(expression).all();
    }

    private Result all() {
        RegexpException refusal = null;
        open(false);
        try {
            while (at < text.length()) {
                safeText.append(next());
            }
        } catch (RegexpException e) {
            refusal = e;
        }
        while (groups.size() > 1) {
            add(close());
        }
        Extent whole = close();
        long size = whole.size() + sizeOfTables;
        if (size > MAX_SIZE || whole.height() > MAX_HEIGHT) {
            throw refusal != null
                    ? refusal
                    : new RegexpException(size > MAX_SIZE ? TOO_LARGE : TOO_DEEP, text);
        }
        return new Result(safeText.toString(), Math.max(size, text.length()), refusal);
    }

    /** Reads a token, and returns what RE2/J gets for it. */
    private String next() {
        int from = at;
        if (take("(", CAPTURE)) {
            open(true);
            // RE2/J would reserve room for each capture at each instruction.
            return "(?:";
        } else if (take("(", FLAGS)) {
            flags();
        } else if (take("(")) {
            at = text.length(); // RE2/J stops here, and may quote the rest.
        } else if (take(")")) {
            if (groups.size() == 1) {
                throw new RegexpException("unexpected )", text);
            }
            add(close());
        } else if (take("|")) {
            endChoice();
        } else if (take("*+?{", REPETITION)) {
            repetition(from);
        } else if (take("{")) {
            add(Extent.ATOM);
            return "\\{"; // RE2/J refuses to repeat a bare brace.
        } else if (take("\\Q")) {
            quoted();
        } else {
            atom();
        }
        return text.substring(from, at);
    }

    private void flags() {
        if (token.group(3).equals(":")) {
            open(false);
        }
        folds = (folds || token.group(1).contains("i")) && !token.group(2).contains("i");
    }

    private void open(boolean captures) {
        if (groups.size() > MAX_HEIGHT) {
            throw new RegexpException(TOO_DEEP, text);
        }
        groups.push(new Group(captures, folds, new ArrayList<>(), new ArrayList<>()));
    }

    private void add(Extent part) {
        groups.element().parts().add(part);
    }

    private void endChoice() {
        Group group = groups.element();
        group.choices().add(Extent.around(group.parts(), 0));
        group.parts().clear();
    }

    private Extent close() {
        endChoice();
        Group group = groups.pop();
        folds = group.foldsOutside();
        Extent inner = Extent.around(group.choices(), group.choices().size());
        return group.captures() ? inner.captured() : inner;
    }

    private void repetition(int from) {
        List<Extent> parts = groups.element().parts();
        int min = count(token.group(1), 0);
        int max = count(token.group(3), Math.max(min, token.group().startsWith("{0}") ? 0 : 1));
        boolean invalid =
                parts.isEmpty() || from == endOfRepetition || min > max || max > MAX_COPIES;
        endOfRepetition = at;
        if (invalid) {
            return;
        }
        boolean loops = "*+".indexOf(text.charAt(from)) >= 0 || ",".equals(token.group(2));
        Extent repeated = parts.getLast().repeated(max, loops ? 2 : max - min);
        if (repeated.copies() > MAX_COPIES) {
            throw new RegexpException("invalid repeat count", token.group());
        }
        parts.set(parts.size() - 1, repeated);
    }

    private static int count(@Nullable String digits, int otherwise) {
        if (digits == null) {
            return otherwise;
        }
        return digits.length() > 4 ? Integer.MAX_VALUE : Integer.parseInt(digits);
    }

    private void quoted() {
        while (at < text.length() && !take("\\E")) {
            int from = at;
            int c = codePoint();
            checkFolding(c, c, from);
            add(Extent.ATOM);
        }
    }

    private void atom() {
        if (take("[")) {
            take("^");
            do {
                characters(true);
            } while (at < text.length() && !take("]"));
        } else {
            characters(false);
        }
        add(Extent.ATOM);
    }

    /** Reads a named class, a character, or in brackets a range. */
    private void characters(boolean inBrackets) {
        int from = at;
        if (take("\\", UNICODE_CLASS)) {
            sizeOfTables += SIZE_OF_UNICODE_CLASS;
        } else if (!take("\\[", ASCII_CLASS)) {
            int low = character();
            boolean range = inBrackets && !text.startsWith("-]", at) && take("-");
            checkFolding(low, range ? character() : low, from);
        }
    }

    private void checkFolding(int low, int high, int from) {
        if (!folds || (low <= 'A' && high >= LAST_FOLDED)) {
            return;
        }
        // RE2/J goes through a letter's cases until it is back at the first. For these it never is.
        if (low <= 0x1c88 && high >= 0x1c80) {
            throw new RegexpException(
                    "ignoring the case of U+1C80 to U+1C88 is not supported",
                    text.substring(from, at));
        }
        sizeOfTables += Math.max(0, Math.min(high, LAST_FOLDED) - low) / FOLDS_PER_INSTRUCTION;
    }

    private int character() {
        int from = at;
        if (!take("\\")) {
            return codePoint();
        } else if (take("x", HEX)) {
            return Integer.parseInt(token.group(token.group(1) != null ? 1 : 2), 16);
        } else if (take("x", BAD_HEX)) {
            return 'x';
        } else if (take("01234567", OCTAL)) {
            return Integer.parseInt(token.group(), 8);
        }
        int c = codePoint();
        if (c > 0x7f) {
            throw new RegexpException("invalid escape sequence", text.substring(from, at));
        }
        int control = "afnrtv".indexOf(c);
        return control < 0 ? c : "\007\f\n\r\t\013".charAt(control);
    }

    /** Zero at the end. */
    private int codePoint() {
        if (at == text.length()) {
            return 0;
        }
        int c = text.codePointAt(at);
        at += Character.charCount(c);
        return c;
    }

    private boolean take(String prefix) {
        boolean seen = text.startsWith(prefix, at);
        at += seen ? prefix.length() : 0;
        return seen;
    }

    /** The possible first characters spare most calls the matcher. */
    private boolean take(String firstCharacters, Pattern pattern) {
        boolean seen =
                at < text.length()
                        && firstCharacters.indexOf(text.charAt(at)) >= 0
                        && token.usePattern(pattern).region(at, text.length()).lookingAt();
        at = seen ? token.end() : at;
        return seen;
    }
}
