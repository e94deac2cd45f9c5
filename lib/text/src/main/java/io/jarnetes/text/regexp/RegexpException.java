package io.jarnetes.text.regexp;

/** An invalid regular expression, with Go's message. */
public final class RegexpException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    RegexpException(String problem, String part) {
        super("error parsing regexp: " + problem + ": `" + part + "`");
    }
}
