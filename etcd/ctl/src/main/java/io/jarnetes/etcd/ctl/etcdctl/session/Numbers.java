package io.jarnetes.etcd.ctl.etcdctl.session;

import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.GoStrconv;

/** Parses numbers on the command line, whose words hold one byte in each char. */
public final class Numbers {
    private Numbers() {}

    /** See {@link GoStrconv#parseInt}. */
    public static long signed(String word, int radix) {
        try {
            return GoStrconv.parseInt(word, radix);
        } catch (NumberFormatException e) {
            throw quotedAsBytes(e, word);
        }
    }

    /** See {@link GoStrconv#parseUint}. */
    public static long unsigned(String word, int radix) {
        try {
            return GoStrconv.parseUint(word, radix);
        } catch (NumberFormatException e) {
            throw quotedAsBytes(e, word);
        }
    }

    private static NumberFormatException quotedAsBytes(NumberFormatException e, String word) {
        return new NumberFormatException(
                String.valueOf(e.getMessage()).replace(GoQuote.of(word), GoQuote.ofBytes(word)));
    }

    /** The id of a lease. */
    public static long lease(String complaint, String word) {
        try {
            return signed(word, 16);
        } catch (NumberFormatException e) {
            throw bad(complaint + " (" + e.getMessage() + "), expecting ID in Hex", e);
        }
    }

    /** The id of a member. */
    public static long member(String word) {
        try {
            return unsigned(word, 16);
        } catch (NumberFormatException e) {
            throw bad("bad member ID arg (" + e.getMessage() + "), expecting ID in Hex", e);
        }
    }

    private static ExitException bad(String message, NumberFormatException cause) {
        return new ExitException(ExitException.BAD_ARGS, message, cause);
    }
}
