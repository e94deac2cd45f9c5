package io.jarnetes.apiserver.server.cel.functions;

import static io.jarnetes.apiserver.server.cel.functions.Library.BOOL;
import static io.jarnetes.apiserver.server.cel.functions.Library.INT;
import static io.jarnetes.apiserver.server.cel.functions.Library.STRING;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.cel.common.types.CelType;
import io.jarnetes.apiserver.server.cel.values.EvaluationException;
import io.jarnetes.apiserver.server.cel.values.Opaque;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.GoStrconv;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Semantic versions, such as {@code semver("1.2.3-rc.1")}. */
final class Versions {

    private static final String NAME = "kubernetes.Semver";
    private static final CelType SEMVER = Library.opaque(NAME);
    private static final Pattern IDENTIFIER = Pattern.compile("[0-9A-Za-z-]*");
    private static final Pattern NUMBER = Pattern.compile("[0-9]*");

    /** Build metadata isn't kept, because it doesn't count in comparisons. */
    private record Semver(long major, long minor, long patch, List<String> pre)
            implements Opaque, Comparable<Semver> {

        @Override
        public String typeName() {
            return NAME;
        }

        @Override
        public int compareTo(Semver other) {
            int order = Long.compareUnsigned(major, other.major);
            order = order == 0 ? Long.compareUnsigned(minor, other.minor) : order;
            order = order == 0 ? Long.compareUnsigned(patch, other.patch) : order;
            if (order != 0 || pre.isEmpty() || other.pre.isEmpty()) {
                // A release comes after its pre-releases.
                return order == 0 ? Boolean.compare(pre.isEmpty(), other.pre.isEmpty()) : order;
            }
            for (int i = 0; i < Math.min(pre.size(), other.pre.size()); i++) {
                int parts = compareParts(pre.get(i), other.pre.get(i));
                if (parts != 0) {
                    return parts;
                }
            }
            return Integer.compare(pre.size(), other.pre.size());
        }

        private static int compareParts(String left, String right) {
            boolean number = NUMBER.matcher(left).matches();
            boolean otherNumber = NUMBER.matcher(right).matches();
            if (number && otherNumber) {
                return new BigInteger(left).compareTo(new BigInteger(right));
            }
            return number == otherNumber ? Integer.signum(left.compareTo(right)) : number ? -1 : 1;
        }
    }

    private Versions() {}

    static void addTo(Library library) {
        library.global(
                        "semver",
                        "string_to_semver",
                        SEMVER,
                        a -> parse((String) a[0], false),
                        STRING)
                .global(
                        "semver",
                        "string_bool_to_semver",
                        SEMVER,
                        a -> parse((String) a[0], (Boolean) a[1]),
                        STRING,
                        BOOL)
                .global("isSemver", "is_semver_string", BOOL, a -> is(a[0], false), STRING)
                .global(
                        "isSemver",
                        "is_semver_string_bool",
                        BOOL,
                        a -> is(a[0], (Boolean) a[1]),
                        STRING,
                        BOOL)
                .member("major", "semver_major", INT, a -> ((Semver) a[0]).major(), SEMVER)
                .member("minor", "semver_minor", INT, a -> ((Semver) a[0]).minor(), SEMVER)
                .member("patch", "semver_patch", INT, a -> ((Semver) a[0]).patch(), SEMVER)
                .member(
                        "isGreaterThan",
                        "semver_is_greater_than",
                        BOOL,
                        a -> compare(a) > 0,
                        SEMVER,
                        SEMVER)
                .member(
                        "isLessThan",
                        "semver_is_less_than",
                        BOOL,
                        a -> compare(a) < 0,
                        SEMVER,
                        SEMVER)
                .member(
                        "compareTo",
                        "semver_compare_to",
                        INT,
                        a -> (long) compare(a),
                        SEMVER,
                        SEMVER);
    }

    private static int compare(Object[] arguments) {
        return ((Semver) arguments[0]).compareTo((Semver) arguments[1]);
    }

    private static boolean is(Object text, boolean tolerant) {
        try {
            parse((String) text, tolerant);
            return true;
        } catch (EvaluationException e) {
            return false;
        }
    }

    private static Semver parse(String given, boolean tolerant) throws EvaluationException {
        String text = tolerant ? completed(given) : given;
        String[] parts = text.split("\\.", 3);
        if (parts.length < 3) {
            throw new EvaluationException(
                    text.isEmpty()
                            ? "Version string empty"
                            : "No Major.Minor.Patch elements found");
        }
        String[] build = parts[2].split("\\+", 2);
        String[] pre = build[0].split("-", 2);
        Semver version =
                new Semver(
                        number(parts[0], "Major number"),
                        number(parts[1], "Minor number"),
                        number(pre[0], "Patch number"),
                        identifiers(pre));
        for (String each : version.pre()) {
            checkIdentifier(each, "Prerelease");
            if (NUMBER.matcher(each).matches()) {
                number(each, "Numeric PreRelease version");
            }
        }
        for (String each : identifiers(build)) {
            checkIdentifier(each, "Build meta data");
        }
        return version;
    }

    private static List<String> identifiers(String[] halves) {
        return halves.length == 1 ? List.of() : List.of(halves[1].split("\\.", -1));
    }

    private static long number(String text, String what) throws EvaluationException {
        checkCharacters(text, NUMBER, what);
        if (text.length() > 1 && text.startsWith("0")) {
            throw new EvaluationException(
                    what + " must not contain leading zeroes " + GoQuote.of(text));
        }
        try {
            return GoStrconv.parseUint(text, 10);
        } catch (NumberFormatException e) {
            throw new EvaluationException(String.valueOf(e.getMessage()));
        }
    }

    private static void checkIdentifier(String text, String what) throws EvaluationException {
        if (text.isEmpty()) {
            throw new EvaluationException(what + " is empty");
        }
        checkCharacters(text, IDENTIFIER, what);
    }

    private static void checkCharacters(String text, Pattern allowed, String what)
            throws EvaluationException {
        if (!allowed.matcher(text).matches()) {
            throw new EvaluationException(
                    "Invalid character(s) found in "
                            + what.toLowerCase(Locale.ROOT)
                            + " "
                            + GoQuote.of(text));
        }
    }

    /** {@code v1.02} means 1.2.0. */
    private static String completed(String given) throws EvaluationException {
        String[] parts = given.replaceFirst("^v", "").split("\\.", 3);
        for (int i = 0; i < parts.length; i++) {
            // Upstream also puts a zero before a longer part that begins with no digit.
            String padded = parts[i].getBytes(UTF_8).length > 1 ? "0" + parts[i] : parts[i];
            parts[i] = padded.replaceFirst("^0+(?=[0-9])", "");
        }
        if (parts.length < 3 && parts[parts.length - 1].matches("(?s)[^+-]*+.+")) {
            throw new EvaluationException(
                    "short version cannot contain PreRelease/Build meta data");
        }
        return String.join(".", parts) + ".0".repeat(3 - parts.length);
    }
}
