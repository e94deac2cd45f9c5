package io.jarnetes.base.yaml;

import java.io.IOException;

/** A text that isn't YAML, or that JSON can't represent; the message is upstream's. */
public final class YamlException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int line;

    YamlException(String message) {
        this(message, 0);
    }

    YamlException(String message, int line) {
        super(message);
        this.line = line;
    }

    /** The line, counted from 1, if {@link YamlValue} has thrown this; otherwise 0. */
    public int line() {
        return line;
    }

    /** The same problem without Go's prefix, and with a line. */
    YamlException at(int where) {
        return new YamlException(
                String.valueOf(getMessage()).replaceFirst("^yaml: (line \\d+: )?", ""), where);
    }

    /** An error in the YAML itself, with the prefix that Go's library gives all of them. */
    static YamlException of(String problem) {
        return new YamlException("yaml: " + problem);
    }
}
