package io.jarnetes.text.flags;

import io.jarnetes.text.GoQuote;
import io.jarnetes.text.flags.FlagException.Kind;
import org.jspecify.annotations.Nullable;

/** The error texts of each syntax. */
record FlagErrors(FlagSyntax syntax) {

    /**
     * @param word the name as it was typed, with its dashes and value
     */
    FlagException unknown(String name, String word) {
        if (syntax == FlagSyntax.PFLAG && (name.isEmpty() || name.startsWith("-"))) {
            return new FlagException(Kind.BAD_VALUE, "bad flag syntax: " + word);
        }
        String text =
                syntax == FlagSyntax.GO
                        ? "flag provided but not defined: -" + name.replaceFirst("^-+", "")
                        : "unknown flag: --" + name;
        return new FlagException(Kind.UNKNOWN_FLAG, text, "--" + name, "");
    }

    /**
     * @param rest the end of the word, from the unknown letter on
     */
    FlagException unknownLetter(String rest, String word) {
        String text = "unknown shorthand flag: '" + rest.charAt(0) + "' in -" + rest;
        return new FlagException(Kind.UNKNOWN_FLAG, text, word.split("=", 2)[0], "");
    }

    /**
     * @param typed how pflag describes the word that named the flag
     */
    FlagException missingValue(String name, String typed) {
        String shown = syntax == FlagSyntax.GO ? "-" + name : typed;
        return new FlagException(
                Kind.MISSING_VALUE, "flag needs an argument: " + shown, "--" + name, "");
    }

    FlagException badValue(Option flag, @Nullable Character letter, String value, String reason) {
        // The value is shown as typed. etcdctl's words hold one byte in each char, which escapes
        // would damage.
        String why = reason.replace(GoQuote.of(value), '"' + value + '"');
        String name = flag.name();
        String text;
        if (syntax != FlagSyntax.GO) {
            String prefix = letter != null ? "-" + letter + ", " : "";
            text =
                    "invalid argument \"%s\" for \"%s--%s\" flag: %s"
                            .formatted(value, prefix, name, why);
        } else if (flag.isSwitch()) {
            text = "invalid boolean value \"%s\" for -%s: parse error".formatted(value, name);
        } else {
            text =
                    "invalid value \"%s\" for flag -%s: %s"
                            .formatted(value, name, goReason(flag, why));
        }
        return new FlagException(Kind.BAD_VALUE, text, "--" + name, value);
    }

    /**
     * For numbers and durations, Go's package says only whether parsing failed or the value is out
     * of range.
     */
    private static String goReason(Option flag, String why) {
        return switch (flag.type()) {
            case "int", "uint", "float", "duration" ->
                    why.endsWith("value out of range") ? "value out of range" : "parse error";
            default -> why;
        };
    }
}
