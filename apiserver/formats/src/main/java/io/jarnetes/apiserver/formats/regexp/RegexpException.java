package io.jarnetes.apiserver.formats.regexp;

/** An invalid regular expression, with Go's message, or a search that was given up. */
public final class RegexpException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    RegexpException(String problem, String part) {
        super("error parsing regexp: " + problem + ": `" + part + "`");
    }

    private RegexpException(String message) {
        super(message);
    }

    static RegexpException tooSlow() {
        return new RegexpException("matching a regular expression took too long");
    }
}
