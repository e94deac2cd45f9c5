package io.jarnetes.apiserver.cel.values;

import com.google.common.base.Ascii;

/**
 * An error of the language, such as {@code no such key: x}. It has no stack trace, because failing
 * expressions are normal, and {@code ||} even goes on after one.
 */
public class EvaluationException extends Exception {
    private static final long serialVersionUID = 1;

    /** A message can show a large value at no cost, and many expressions can fail at once. */
    private static final int MAX_MESSAGE_CHARACTERS = 1 << 16;

    public EvaluationException(String message) {
        super(Ascii.truncate(message, MAX_MESSAGE_CHARACTERS, "..."), null, false, false);
    }

    /** The arguments fit no signature of the function or operator. */
    public static final class NoSuchOverload extends EvaluationException {
        private static final long serialVersionUID = 1;

        private NoSuchOverload(String detail) {
            super("no such overload" + detail);
        }
    }

    public static EvaluationException noSuchOverload() {
        return new NoSuchOverload("");
    }

    public static EvaluationException noSuchOverload(String function, Object argument) {
        return new NoSuchOverload(": " + function + "(" + Types.name(argument) + ")");
    }

    public static EvaluationException noSuchKey(Object key) {
        return new EvaluationException("no such key: " + Text.of(key));
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
