package io.jarnetes.text.regexp;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses groups, alternatives, repetitions and flags, and enforces the limits. */
final class TermParser {
    private static final int MAX_COPIES = 1000;
    private static final int MAX_HEIGHT = 1000;

    /** For instructions and for characters. Go allows 3.3 million, which take 128 MiB. */
    private static final int MAX_SIZE = 100_000;

    private static final String TOO_LARGE = "expression too large";
    private static final String TOO_DEEP = "expression nests too deeply";
    private static final Pattern REPETITION =
            Pattern.compile("(?:[*+?]|\\{(0|[1-9][0-9]*)(,(0|[1-9][0-9]*)?)?})(\\?)?");

    /** The letters of the flags, in the order of their bits. */
    private static final String FLAGS = "imsU";

    private final Source in;
    private final ClassParser classes;
    private final Matcher repetition;
    private int flags;
    private int depth;

    private TermParser(Source in) {
        this.in = in;
        this.classes = new ClassParser(in);
        this.repetition = REPETITION.matcher(in.text);
    }

    static Term parse(String expression) {
        Source in = new Source(expression);
        if (expression.length() > MAX_SIZE) {
            throw in.error(TOO_LARGE);
        }
        Term term = new TermParser(in).alternatives();
        if (in.peek() != Source.END) {
            throw in.error("unexpected )");
        }
        if (term.height() > MAX_HEIGHT || term.size() > MAX_SIZE) {
            throw in.error(term.height() > MAX_HEIGHT ? TOO_DEEP : TOO_LARGE);
        }
        return term;
    }

    private Term alternatives() {
        List<Term> alternatives = new ArrayList<>();
        do {
            List<Term> parts = new ArrayList<>();
            while (in.peek() != Source.END && !in.sees("|") && !in.sees(")")) {
                if (seesRepetition()) {
                    repeatLast(parts);
                } else if (in.sees("(")) {
                    group(parts);
                } else if (in.take("\\Q")) {
                    quoted(parts);
                } else {
                    parts.add(atom());
                }
            }
            alternatives.add(Term.sequence(parts));
        } while (in.take("|"));
        return Term.choice(alternatives);
    }

    private void quoted(List<Term> parts) {
        while (in.peek() != Source.END && !in.take("\\E")) {
            parts.add(Term.oneOf(ClassParser.literal(in.next(), has('i'))));
        }
    }

    private Term atom() {
        if (in.take(".")) {
            return Term.oneOf(has('s') ? _ -> true : c -> c != '\n');
        } else if (in.take("^")) {
            return Term.at(has('m') ? Anchor.LINE_START : Anchor.TEXT_START);
        } else if (in.take("$")) {
            return Term.at(has('m') ? Anchor.LINE_END : Anchor.TEXT_END);
        } else if (in.take("\\A")) {
            return Term.at(Anchor.TEXT_START);
        } else if (in.take("\\z")) {
            return Term.at(Anchor.TEXT_END);
        } else if (in.take("\\b")) {
            return Term.at(Anchor.WORD_BOUNDARY);
        } else if (in.take("\\B")) {
            return Term.at(Anchor.NO_WORD_BOUNDARY);
        }
        return Term.oneOf(classes.next(has('i')));
    }

    private boolean seesRepetition() {
        return "*+?{".indexOf(in.peek()) >= 0
                && repetition.region(in.at, in.text.length()).lookingAt();
    }

    private record Counts(int min, int max, boolean greedy) {}

    private void repeatLast(List<Term> parts) {
        int from = in.at;
        Counts counts = counts();
        if (parts.isEmpty()) {
            throw in.error("missing argument to repetition operator", from);
        }
        parts.add(parts.removeLast().repeated(counts.min(), counts.max(), counts.greedy()));
        if (parts.getLast().copies() > MAX_COPIES) {
            throw in.error("invalid repeat count", from);
        }
        if (seesRepetition()) {
            counts();
            throw in.error("invalid nested repetition operator", from);
        }
    }

    /** Reads the operator that {@link #seesRepetition} has found. */
    private Counts counts() {
        int from = in.at;
        int operator = in.peek();
        boolean marked = repetition.group(4) != null;
        boolean greedy = marked == has('U');
        in.at = repetition.end();
        if (operator != '{') {
            return new Counts(
                    operator == '+' ? 1 : 0, operator == '?' ? 1 : Term.UNLIMITED, greedy);
        }
        int min = count(repetition.group(1));
        int max = repetition.group(2) == null ? min : count(repetition.group(3));
        if (Math.max(min, max) > MAX_COPIES || (max != Term.UNLIMITED && min > max)) {
            in.at -= marked ? 1 : 0;
            throw in.error("invalid repeat count", from);
        }
        return new Counts(min, max, greedy);
    }

    private static int count(@Nullable String digits) {
        if (digits == null) {
            return Term.UNLIMITED;
        }
        return digits.length() > 4 ? Integer.MAX_VALUE : Integer.parseInt(digits);
    }

    private void group(List<Term> parts) {
        int outerFlags = flags;
        boolean captures = openCapture();
        if (!captures && !flagsOpenGroup()) {
            return;
        }
        if (++depth > MAX_HEIGHT) {
            throw in.error(TOO_DEEP);
        }
        Term inner = alternatives();
        if (!in.take(")")) {
            throw in.error("missing closing )");
        }
        depth--;
        flags = outerFlags;
        parts.add(captures ? inner.captured() : inner);
    }

    /** Reads the beginning of a capturing group, if that comes next. */
    private boolean openCapture() {
        int from = in.at;
        if ((in.take("(?P<") || in.take("(?<")) && in.peek() != Source.END) {
            String name = in.until(">");
            if (name == null || name.isEmpty() || !name.chars().allMatch(NamedClasses.WORD)) {
                throw in.error("invalid named capture", from);
            }
            return true;
        }
        in.at = from;
        return !in.sees("(?") && in.take("(");
    }

    /** Reads {@code (?i-s:}, which opens a group, or {@code (?i-s)}, which doesn't. */
    private boolean flagsOpenGroup() {
        int from = in.at;
        in.take("(?");
        flags |= flagLetters();
        boolean clears = in.take("-");
        int cleared = flagLetters();
        flags &= ~cleared;
        int end = in.next();
        if ((clears && cleared == 0) || (end != ':' && end != ')')) {
            throw in.error("invalid or unsupported Perl syntax", from);
        }
        return end == ':';
    }

    private int flagLetters() {
        int bits = 0;
        while (FLAGS.indexOf(in.peek()) >= 0) {
            bits |= 1 << FLAGS.indexOf(in.next());
        }
        return bits;
    }

    private boolean has(char flag) {
        return (flags & (1 << FLAGS.indexOf(flag))) != 0;
    }
}
