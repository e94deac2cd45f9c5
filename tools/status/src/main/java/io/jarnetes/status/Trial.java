package io.jarnetes.status;

import io.jarnetes.cluster.observe.UpstreamTexts;

/**
 * A dry run that the API server hasn't accepted.
 *
 * @param effect what a refusal means
 * @param awaited whether a start waits for this write
 */
public record Trial(String effect, boolean awaited, int code, String text) {
    UpstreamTexts.Refusal refusal() {
        return UpstreamTexts.refusal(text);
    }

    /**
     * Whether admission has judged the object and said no, as opposed to a failure of a webhook, of
     * authorization, or of a controller.
     */
    boolean deniedByRule() {
        return switch (refusal().by()) {
            // A webhook may deny a request with any code.
            case WEBHOOK, VALIDATING_POLICY, MUTATING_POLICY, QUOTA -> true;
            case BROKEN_WEBHOOK, AUTHORIZATION, MISSING_ACCOUNT, MISSING_NAMESPACE -> false;
            case ODD_WEBHOOK, OTHER -> code == 400 || code == 403 || code == 422;
        };
    }

    /** NotFound and Conflict count as passed if they are only about the object itself. */
    boolean passed() {
        return (code == 404 || code == 409) && refusal().by() == UpstreamTexts.Refuser.OTHER;
    }
}
