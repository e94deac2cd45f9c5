package io.jarnetes.etcd.ctl.etcdctl.session;

import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.text.GoQuote;
import java.math.BigInteger;

/** Parses numbers on the command line, with the error texts of Go's strconv. */
public final class Numbers {
    private static final String DIGITS = "[0-9]+";
    private static final String HEX_DIGITS = "[0-9a-fA-F]+";

    private Numbers() {}

    /** A word that isn't a number; the message is Go's. */
    public static final class NumberException extends Exception {
        private static final long serialVersionUID = 1L;

        private NumberException(String function, String word, String why) {
            super("strconv." + function + ": parsing " + GoQuote.ofBytes(word) + ": " + why);
        }
    }

    /** A signed number of 64 bits. */
    public static long signed(String word, int radix) throws NumberException {
        String digits = word.startsWith("-") || word.startsWith("+") ? word.substring(1) : word;
        BigInteger value = parse("ParseInt", word, digits, radix);
        BigInteger signed = word.startsWith("-") ? value.negate() : value;
        if (signed.bitLength() >= Long.SIZE) {
            throw new NumberException("ParseInt", word, "value out of range");
        }
        return signed.longValue();
    }

    /** An unsigned number of 64 bits. */
    public static long unsigned(String word, int radix) throws NumberException {
        BigInteger value = parse("ParseUint", word, word, radix);
        if (value.bitLength() > Long.SIZE) {
            throw new NumberException("ParseUint", word, "value out of range");
        }
        return value.longValue();
    }

    private static BigInteger parse(String function, String word, String digits, int radix)
            throws NumberException {
        if (!digits.matches(radix == 16 ? HEX_DIGITS : DIGITS)) {
            throw new NumberException(function, word, "invalid syntax");
        }
        return new BigInteger(digits, radix);
    }

    /** The id of a lease. */
    public static long lease(String complaint, String word) {
        try {
            return signed(word, 16);
        } catch (NumberException e) {
            throw bad(complaint + " (" + e.getMessage() + "), expecting ID in Hex", e);
        }
    }

    /** The id of a member. */
    public static long member(String word) {
        try {
            return unsigned(word, 16);
        } catch (NumberException e) {
            throw bad("bad member ID arg (" + e.getMessage() + "), expecting ID in Hex", e);
        }
    }

    private static ExitException bad(String message, NumberException cause) {
        return new ExitException(ExitException.BAD_ARGS, message, cause);
    }
}
