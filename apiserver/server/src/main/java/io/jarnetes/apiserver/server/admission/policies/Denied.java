package io.jarnetes.apiserver.server.admission.policies;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.formats.errors.StatusCause;
import io.jarnetes.apiserver.formats.errors.StatusDetails;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.plugins.Refusals;
import java.util.List;

/**
 * A refusal by a validating policy.
 *
 * @param binding empty where the policy itself is at fault
 * @param reason as the policy gives it; empty for Invalid
 */
record Denied(String policy, String binding, String message, String reason) {

    private static final int INVALID = 422;

    ApiException refusal(AdmissionAttributes attributes) {
        String text =
                "ValidatingAdmissionPolicy '"
                        + policy
                        + (binding.isEmpty() ? "'" : "' with binding '" + binding + "'")
                        + " denied request: "
                        + message;
        int code =
                switch (reason) {
                    case "Forbidden" -> 403;
                    case "Unauthorized" -> 401;
                    case "RequestEntityTooLarge" -> 413;
                    default -> INVALID;
                };
        return new ApiException(
                new ApiStatus(
                        code,
                        reason.isEmpty() ? "Invalid" : reason,
                        Refusals.forbidden(attributes, text).status().message(),
                        new StatusDetails(
                                Refusals.name(attributes),
                                attributes.group(),
                                attributes.resource(),
                                "",
                                List.of(new StatusCause("", text, "")),
                                0)));
    }
}
