package io.jarnetes.base.yaml;

import java.io.IOException;

/** A text that isn't YAML, or that JSON can't represent; the message is upstream's. */
public final class YamlException extends IOException {
    private static final long serialVersionUID = 1L;

    YamlException(String message) {
        super(message);
    }

    /** An error in the YAML itself, with the prefix that Go's library gives all of them. */
    static YamlException of(String problem) {
        return new YamlException("yaml: " + problem);
    }
}
