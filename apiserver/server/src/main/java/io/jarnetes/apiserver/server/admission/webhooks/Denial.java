package io.jarnetes.apiserver.server.admission.webhooks;

import io.jarnetes.apiserver.server.errors.ApiException;
import io.jarnetes.apiserver.server.errors.ApiStatus;
import io.jarnetes.apiserver.server.errors.StatusCause;
import io.jarnetes.apiserver.server.errors.StatusDetails;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A webhook's refusal as the client sees it: the webhook's own status, with the webhook's name in
 * front.
 */
final class Denial {

    private static final int BAD_REQUEST = 400;

    private Denial() {}

    static ApiException of(String webhook, ObjectNode response) {
        JsonNode status = response.path("status");
        String denied = "admission webhook " + GoQuote.of(webhook) + " denied the request";
        String reason = Trees.text(status, "reason");
        String why =
                Trees.text(status, "message").isEmpty() ? reason : Trees.text(status, "message");
        // A refusal always has a code of at least 400.
        int code = (int) Math.max(BAD_REQUEST, Trees.number(status, 0, "code"));
        return new ApiException(
                new ApiStatus(
                        code,
                        reason,
                        denied + (why.isEmpty() ? " without explanation" : ": " + why),
                        details(status.get("details"))));
    }

    private static @Nullable StatusDetails details(@Nullable JsonNode details) {
        if (details == null || !details.isObject()) {
            return null;
        }
        List<StatusCause> causes =
                Trees.items(details, "causes").stream()
                        .map(cause ->
                                new StatusCause(
                                        Trees.text(cause, "reason"),
                                        Trees.text(cause, "message"),
                                        Trees.text(cause, "field")))
                        .toList();
        return new StatusDetails(
                Trees.text(details, "name"),
                Trees.text(details, "group"),
                Trees.text(details, "kind"),
                Trees.text(details, "uid"),
                causes,
                (int) Trees.number(details, 0, "retryAfterSeconds"));
    }
}
