package io.jarnetes.tests.kubernetes.faults;

import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.JsonNode;

/**
 * A request of a {@link Client}, and what came of it.
 *
 * @param value what a swap writes; otherwise empty
 * @param expected the resourceVersion that a swap requires; 0 if it creates the object
 * @param call the time before the request was sent; {@code end} is that after the response
 * @param body of a response that is {@link Result#OK}
 */
record Operation(
        String client,
        Kind kind,
        String name,
        String value,
        long expected,
        long call,
        long end,
        Result result,
        JsonNode body) {

    /** By the names of Porcupine's model. */
    enum Kind {
        GET,
        LIST,
        SWAP,
        DELETE
    }

    enum Result {
        OK,
        NOT_FOUND,
        CONFLICT,
        /** A write may have taken effect or not, or may do so later. */
        UNKNOWN
    }

    boolean answered() {
        return result != Result.UNKNOWN;
    }

    boolean changed() {
        return result == Result.OK && (kind == Kind.SWAP || kind == Kind.DELETE);
    }

    /** The answer to a deletion has no resourceVersion, but names the object's UID. */
    String deletedUid() {
        return Trees.text(body, "details", "uid");
    }
}
