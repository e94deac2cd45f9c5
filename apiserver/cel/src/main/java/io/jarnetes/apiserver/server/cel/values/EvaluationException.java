package io.jarnetes.apiserver.server.cel.values;

/**
 * An error of the language, such as {@code no such key: x}. It has no stack trace, because failing
 * expressions are normal, and {@code ||} even goes on after one.
 */
public class EvaluationException extends Exception {
    private static final long serialVersionUID = 1;

    public EvaluationException(String message) {
        super(message, null, false, false);
    }

    /** The arguments fit no signature of the function or operator. */
    public static final class NoSuchOverload extends EvaluationException {
        private static final long serialVersionUID = 1;

        private NoSuchOverload() {
            super("no such overload");
        }
    }

    public static EvaluationException noSuchOverload() {
        return new NoSuchOverload();
    }

    public static EvaluationException noSuchKey(Object key) {
        return new EvaluationException("no such key: " + Text.of(key));
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
