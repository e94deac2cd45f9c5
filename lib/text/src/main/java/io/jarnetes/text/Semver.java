package io.jarnetes.text;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A semantic version, such as {@code 1.2.3-rc.1}. The numbers are unsigned. Build metadata isn't
 * kept, because it doesn't count in comparisons.
 */
public record Semver(long major, long minor, long patch, List<String> pre)
        implements Comparable<Semver> {

    private static final Pattern IDENTIFIER = Pattern.compile("[0-9A-Za-z-]*");
    private static final Pattern NUMBER = Pattern.compile("[0-9]*");

    /**
     * @throws IllegalArgumentException with the message of upstream's library, blang/semver
     */
    public static Semver parse(String text) {
        String[] parts = text.split("\\.", 3);
        if (parts.length < 3) {
            throw new IllegalArgumentException(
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

    private static long number(String text, String what) {
        checkCharacters(text, NUMBER, what);
        if (text.length() > 1 && text.startsWith("0")) {
            throw new IllegalArgumentException(
                    what + " must not contain leading zeroes " + GoQuote.of(text));
        }
        return GoStrconv.parseUint(text, 10);
    }

    private static void checkIdentifier(String text, String what) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException(what + " is empty");
        }
        checkCharacters(text, IDENTIFIER, what);
    }

    private static void checkCharacters(String text, Pattern allowed, String what) {
        if (!allowed.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "Invalid character(s) found in "
                            + what.toLowerCase(Locale.ROOT)
                            + " "
                            + GoQuote.of(text));
        }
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
