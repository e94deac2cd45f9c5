package io.jarnetes.apiserver.server.endpoints.encoding;

import io.jarnetes.kubemodel.JsonIndenter;
import java.util.function.Consumer;

/** The body of a response, which may be computed while it is sent. */
@FunctionalInterface
public interface Body {

    /** Passes the body on in parts, which don't change afterwards. */
    void writeTo(Consumer<byte[]> out);

    /** In bytes; -1 if it isn't known in advance. */
    default long size() {
        return -1;
    }

    /** The same JSON, for people. */
    default Body indented() {
        return out -> {
            JsonIndenter indenter = new JsonIndenter("  ", out);
            writeTo(indenter::write);
            indenter.flush();
        };
    }
}
