package io.jarnetes.apiserver.server.cel.functions;

import static io.jarnetes.apiserver.server.cel.functions.Library.BOOL;
import static io.jarnetes.apiserver.server.cel.functions.Library.INT;
import static io.jarnetes.apiserver.server.cel.functions.Library.STRING;

import dev.cel.common.types.CelType;
import io.jarnetes.apiserver.server.cel.values.EvaluationException;
import io.jarnetes.apiserver.server.cel.values.Opaque;
import io.jarnetes.text.GoQuote;
import java.math.BigInteger;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Semantic versions, such as {@code semver("1.2.3-rc.1")}. */
final class Versions {

    private static final String NAME = "kubernetes.Semver";
    private static final CelType SEMVER = Library.opaque(NAME);
    private static final Pattern FORM =
            Pattern.compile(
                    "(0|[1-9][0-9]*)\\.(0|[1-9][0-9]*)\\.(0|[1-9][0-9]*)"
                            + "(?:-([0-9A-Za-z-]+(?:\\.[0-9A-Za-z-]+)*+))?"
                            + "(?:\\+[0-9A-Za-z-]+(?:\\.[0-9A-Za-z-]+)*+)?");
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    /** Build metadata isn't kept, because it doesn't count in comparisons. */
    private record Semver(long major, long minor, long patch, List<String> pre)
            implements Opaque, Comparable<Semver> {

        @Override
        public String typeName() {
            return NAME;
        }

        @Override
        public int compareTo(Semver other) {
            int order = Long.compare(major, other.major);
            order = order == 0 ? Long.compare(minor, other.minor) : order;
            order = order == 0 ? Long.compare(patch, other.patch) : order;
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
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new EvaluationException(complaint(text));
        }
        String pre = parts.group(4);
        try {
            return new Semver(
                    number(parts.group(1)),
                    number(parts.group(2)),
                    number(parts.group(3)),
                    pre == null ? List.of() : List.of(pre.split("\\.")));
        } catch (NumberFormatException e) {
            throw new EvaluationException("Invalid version number in " + GoQuote.of(text));
        }
    }

    private static long number(@Nullable String digits) {
        return Long.parseLong(String.valueOf(digits));
    }

    private static String complaint(String text) {
        if (text.isEmpty()) {
            return "Version string empty";
        }
        if (text.split("\\.", 3).length < 3) {
            return "No Major.Minor.Patch elements found";
        }
        for (String part : text.split("[-+]", 2)[0].split("\\.", 3)) {
            if (!NUMBER.matcher(part).matches()) {
                return "Invalid character(s) found in version number " + GoQuote.of(part);
            }
            if (part.length() > 1 && part.startsWith("0")) {
                return "Version number must not contain leading zeroes " + GoQuote.of(part);
            }
        }
        return "Invalid character(s) found in prerelease or build metadata of " + GoQuote.of(text);
    }

    /** {@code v1.02} means 1.2.0. */
    private static String completed(String given) throws EvaluationException {
        String[] parts = given.replaceFirst("^v", "").split("\\.", 3);
        for (int i = 0; i < parts.length; i++) {
            parts[i] = parts[i].replaceFirst("^0+(?=[0-9])", "");
        }
        if (parts.length < 3 && parts[parts.length - 1].matches(".*[+-].*")) {
            throw new EvaluationException(
                    "short version cannot contain PreRelease/Build meta data");
        }
        return String.join(".", parts) + ".0".repeat(3 - parts.length);
    }
}
