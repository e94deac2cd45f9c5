package io.jarnetes.apiserver.cel.types;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Escapes the names of fields that aren't identifiers, so that expressions can select them. */
public final class FieldNames {

    private static final Set<String> RESERVED =
            Set.of(
                    "true",
                    "false",
                    "null",
                    "in",
                    "as",
                    "break",
                    "const",
                    "continue",
                    "else",
                    "for",
                    "function",
                    "if",
                    "import",
                    "let",
                    "loop",
                    "package",
                    "namespace",
                    "return",
                    "var",
                    "void",
                    "while");
    private static final Pattern ESCAPABLE = Pattern.compile("[a-zA-Z_./-][a-zA-Z0-9_./-]*");
    private static final Pattern PLAIN = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*");

    private FieldNames() {}

    /** {@code a__dash__b} for {@code a-b}; empty for names that can't be selected at all. */
    public static Optional<String> escape(String name) {
        if (isReserved(name)) {
            return Optional.of("__" + name + "__");
        }
        if (PLAIN.matcher(name).matches() && !name.contains("__")) {
            return Optional.of(name);
        }
        if (!ESCAPABLE.matcher(name).matches()) {
            return Optional.empty();
        }
        return Optional.of(
                name.replace("__", "__underscores__")
                        .replace(".", "__dot__")
                        .replace("-", "__dash__")
                        .replace("/", "__slash__"));
    }

    /** Whether it is a reserved word of the language, such as {@code namespace}. */
    public static boolean isReserved(String name) {
        return RESERVED.contains(name);
    }
}
