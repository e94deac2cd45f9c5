package io.jarnetes.apiserver.server.admission.webhooks;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.formats.errors.StatusCause;
import io.jarnetes.apiserver.formats.errors.StatusDetails;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.Excerpt;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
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

    private static final int MAX_CAUSES_CHARACTERS = 2 * Excerpt.MAX_CHARACTERS;

    private Denial() {}

    static ApiException of(String webhook, ObjectNode response) {
        JsonNode status = response.path("status");
        String denied = "admission webhook " + GoQuote.of(webhook) + " denied the request";
        String reason = text(status, "reason");
        String why = text(status, "message").isEmpty() ? reason : text(status, "message");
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
        List<StatusCause> causes = new ArrayList<>();
        int characters = 0;
        for (JsonNode cause : Trees.items(details, "causes")) {
            if (characters > MAX_CAUSES_CHARACTERS) {
                break;
            }
            causes.add(
                    new StatusCause(
                            text(cause, "reason"), text(cause, "message"), text(cause, "field")));
            characters += cause.toString().length();
        }
        return new StatusDetails(
                text(details, "name"),
                text(details, "group"),
                text(details, "kind"),
                text(details, "uid"),
                causes,
                (int) Trees.number(details, 0, "retryAfterSeconds"));
    }

    private static String text(JsonNode object, String field) {
        return Excerpt.of(Trees.text(object, field));
    }
}
