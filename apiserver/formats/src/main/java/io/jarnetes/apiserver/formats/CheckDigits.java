package io.jarnetes.apiserver.formats;

import java.util.Map;
import java.util.function.IntBinaryOperator;
import java.util.regex.Pattern;

/** Numbers of books and of credit cards, whose last digit checks the others. */
final class CheckDigits {
    private static final Pattern SEPARATORS = Pattern.compile("[- \\t\\n\\f\\r]+");
    private static final Pattern NOT_DIGITS = Pattern.compile("\\D+");

    /** The prefixes of the issuers that upstream knows, by the length of their numbers. */
    private static final Map<Integer, Pattern> ISSUERS =
            Map.of(
                    13, Pattern.compile("4"),
                    14, Pattern.compile("30[0-5]|36|38"),
                    15, Pattern.compile("1800|2131|34|37"),
                    16, Pattern.compile("35|4|5[1-5]|6011|65"));

    private CheckDigits() {}

    static boolean isIsbn10(String text) {
        String digits = SEPARATORS.matcher(text).replaceAll("");
        return digits.matches("\\d{9}[\\dX]")
                && sum(digits, (place, digit) -> (place + 1) * digit) % 11 == 0;
    }

    static boolean isIsbn13(String text) {
        String digits = SEPARATORS.matcher(text).replaceAll("");
        return digits.matches("\\d{13}")
                && sum(digits, (place, digit) -> place % 2 == 0 ? digit : 3 * digit) % 10 == 0;
    }

    static boolean isCreditCard(String text) {
        String digits = NOT_DIGITS.matcher(text).replaceAll("");
        Pattern issuers = ISSUERS.get(digits.length());
        return issuers != null
                && issuers.matcher(digits).lookingAt()
                && sum(digits, CheckDigits::luhn) % 10 == 0;
    }

    private static int luhn(int place, int digit) {
        return place % 2 == 0 ? digit : 2 * digit / 10 + 2 * digit % 10;
    }

    /** Adds a term for each digit and its place, which counts from 0 at the right. */
    private static int sum(String digits, IntBinaryOperator term) {
        int sum = 0;
        for (int place = 0; place < digits.length(); place++) {
            char digit = digits.charAt(digits.length() - 1 - place);
            sum += term.applyAsInt(place, digit == 'X' ? 10 : digit - '0');
        }
        return sum;
    }
}
