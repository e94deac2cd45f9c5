package io.jarnetes.text.regexp;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Parses what stands for one character: a literal, an escape, or a class. */
final class ClassParser {
    private static final String BAD_RANGE = "invalid character class range";
    private static final int INVALID = -1;

    private final Source in;
    private final int lastPosixEnd;

    ClassParser(Source in) {
        this.in = in;
        this.lastPosixEnd = in.text.lastIndexOf(":]");
    }

    IntPredicate next(boolean ignoreCase) {
        if (in.sees("[")) {
            return bracketed(ignoreCase);
        }
        IntPredicate named = escapedClass(ignoreCase);
        return named != null ? named : literal(character(), ignoreCase);
    }

    static IntPredicate literal(int character, boolean ignoreCase) {
        return adjusted(c -> c == character, ignoreCase, false);
    }

    /** The other cases are added first, so that {@code (?i)\W} matches no form of a letter. */
    private static IntPredicate adjusted(IntPredicate set, boolean ignoreCase, boolean negated) {
        IntPredicate folded = ignoreCase ? CaseFolding.inAnyCase(set) : set;
        return negated ? folded.negate() : folded;
    }

    private IntPredicate bracketed(boolean ignoreCase) {
        int from = in.at++;
        boolean negated = in.take("^");
        List<IntPredicate> items = new ArrayList<>();
        do {
            if (in.peek() == Source.END) {
                throw in.error("missing closing ]", from);
            }
            boolean posix = in.sees("[:") && lastPosixEnd >= in.at + 2;
            IntPredicate named = posix ? posixClass(ignoreCase) : escapedClass(ignoreCase);
            items.add(named != null ? named : range(ignoreCase));
        } while (!in.take("]"));
        IntPredicate[] all = items.toArray(IntPredicate[]::new);
        return c -> isInAny(all, c) != negated;
    }

    private static boolean isInAny(IntPredicate[] sets, int c) {
        for (IntPredicate set : sets) {
            if (set.test(c)) {
                return true;
            }
        }
        return false;
    }

    private IntPredicate range(boolean ignoreCase) {
        int from = in.at;
        int low = character();
        boolean hasEnd = in.at + 1 < in.text.length() && !in.sees("-]") && in.take("-");
        int high = hasEnd ? character() : low;
        if (high < low) {
            throw in.error(BAD_RANGE, from);
        }
        return adjusted(c -> c >= low && c <= high, ignoreCase, false);
    }

    private IntPredicate posixClass(boolean ignoreCase) {
        int from = in.at;
        in.take("[:");
        boolean negated = in.take("^");
        IntPredicate set = NamedClasses.posix(Objects.requireNonNull(in.until(":]")));
        if (set == null) {
            throw in.error(BAD_RANGE, from);
        }
        return adjusted(set, ignoreCase, negated);
    }

    /** Reads a class such as {@code \d} or {@code \p{Greek}}; null if something else comes next. */
    private @Nullable IntPredicate escapedClass(boolean ignoreCase) {
        int from = in.at;
        int letter = in.take("\\") ? in.next() : INVALID;
        if (letter == 'p' || letter == 'P') {
            return unicodeClass(from, ignoreCase, letter == 'P');
        }
        IntPredicate set = NamedClasses.perl(letter);
        if (set == null) {
            in.at = from;
            return null;
        }
        return adjusted(set, ignoreCase, Character.isUpperCase(letter));
    }

    private IntPredicate unicodeClass(int from, boolean ignoreCase, boolean negated) {
        int first = in.next();
        boolean caret = first == '{' && in.take("^");
        String name = first == '{' ? in.until("}") : in.text.substring(from + 2, in.at);
        IntPredicate set = name == null ? null : NamedClasses.unicode(name);
        if (set == null) {
            throw in.error(BAD_RANGE, from);
        }
        return adjusted(set, ignoreCase, negated != caret);
    }

    private int character() {
        int from = in.at;
        int c = in.take("\\") ? escaped(in.next()) : in.next();
        if (c == INVALID) {
            throw in.error("invalid escape sequence", from);
        }
        return c;
    }

    private int escaped(int c) {
        return switch (c) {
            case Source.END -> throw in.error("trailing backslash at end of expression", in.at);
            case 'a' -> 0x07;
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'v' -> 0x0b;
            case 'x' -> in.take("{") ? hexInBraces() : hexPair(in.next(), in.next());
            case '0' -> octal(0);
            // A single digit would be a back reference, which Go doesn't have.
            case '1', '2', '3', '4', '5', '6', '7' -> seesOctal() ? octal(c - '0') : INVALID;
            default -> c < 0x80 && !Character.isLetterOrDigit(c) ? c : INVALID;
        };
    }

    private boolean seesOctal() {
        return in.peek() >= '0' && in.peek() <= '7';
    }

    private int octal(int firstDigit) {
        int value = firstDigit;
        for (int i = 0; i < 2 && seesOctal(); i++) {
            value = value * 8 + in.next() - '0';
        }
        return value;
    }

    private static int hexPair(int high, int low) {
        return HexFormat.isHexDigit(high) && HexFormat.isHexDigit(low)
                ? HexFormat.fromHexDigit(high) * 16 + HexFormat.fromHexDigit(low)
                : INVALID;
    }

    private int hexInBraces() {
        int value = 0;
        do {
            int digit = in.next();
            value =
                    HexFormat.isHexDigit(digit)
                            ? value * 16 + HexFormat.fromHexDigit(digit)
                            : INVALID;
            if (!Character.isValidCodePoint(value)) {
                return INVALID;
            }
        } while (!in.take("}"));
        return value;
    }
}
