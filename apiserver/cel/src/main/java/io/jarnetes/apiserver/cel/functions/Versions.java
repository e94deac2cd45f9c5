package io.jarnetes.apiserver.cel.functions;

import static io.jarnetes.apiserver.cel.functions.Library.BOOL;
import static io.jarnetes.apiserver.cel.functions.Library.INT;
import static io.jarnetes.apiserver.cel.functions.Library.STRING;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.cel.common.types.CelType;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.apiserver.cel.values.Opaque;
import io.jarnetes.text.Semver;

/** Semantic versions, such as {@code semver("1.2.3-rc.1")}. */
final class Versions {

    private static final String NAME = "kubernetes.Semver";
    private static final CelType SEMVER = Library.opaque(NAME);

    private record Version(Semver value) implements Opaque {

        @Override
        public String typeName() {
            return NAME;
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
                .member("major", "semver_major", INT, a -> value(a[0]).major(), SEMVER)
                .member("minor", "semver_minor", INT, a -> value(a[0]).minor(), SEMVER)
                .member("patch", "semver_patch", INT, a -> value(a[0]).patch(), SEMVER)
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
        return value(arguments[0]).compareTo(value(arguments[1]));
    }

    private static boolean is(Object text, boolean tolerant) {
        try {
            parse((String) text, tolerant);
            return true;
        } catch (EvaluationException e) {
            return false;
        }
    }

    private static Version parse(String given, boolean tolerant) throws EvaluationException {
        try {
            return new Version(Semver.parse(tolerant ? completed(given) : given));
        } catch (IllegalArgumentException e) {
            throw new EvaluationException(String.valueOf(e.getMessage()));
        }
    }

    private static Semver value(Object version) {
        return ((Version) version).value();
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
