package io.jarnetes.text.flags;

/** A command line that can't be taken; the message is upstream's. */
public final class FlagException extends Exception {

    private static final long serialVersionUID = 1L;

    /** What went wrong, since programs exit with different codes for it. */
    public enum Kind {
        UNKNOWN_FLAG,
        MISSING_VALUE,
        BAD_VALUE
    }

    private final Kind kind;
    private final String flag;
    private final String word;

    public FlagException(Kind kind, String message) {
        this(kind, message, "", "");
    }

    FlagException(Kind kind, String message, String flag, String word) {
        super(message);
        this.kind = kind;
        this.flag = flag;
        this.word = word;
    }

    public Kind kind() {
        return kind;
    }

    /** The flag as it was typed, without a value; empty if the error isn't about one flag. */
    public String flag() {
        return flag;
    }

    /** The value that the flag can't have; empty if there was none. */
    public String word() {
        return word;
    }
}
