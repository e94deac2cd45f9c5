package io.jarnetes.apiserver.server.reviews;

import io.jarnetes.text.Excerpt;
import java.util.Optional;

/**
 * A webhook couldn't be called, or didn't respond with a review; the message says why. It may quote
 * the response, so it is cut.
 */
public final class HookException extends Exception {

    private static final long serialVersionUID = 1;

    public HookException(String message) {
        super(Excerpt.of(message));
    }

    HookException(String message, Throwable cause) {
        super(Excerpt.of(message), cause);
    }

    /** The reason why no server can ever respond, if the webhook's pods are only simulated. */
    public Optional<String> whySimulated() {
        // The HTTP client wraps the route's failure to add the URL.
        for (Throwable each = getCause(); each != null; each = each.getCause()) {
            if (each instanceof SimulatedServerException) {
                return Optional.of(String.valueOf(each.getMessage()));
            }
        }
        return Optional.empty();
    }
}
