package io.jarnetes.apiserver.server.registry.apiextensions;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.server.registry.admissionregistration.WebhookRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.text.pem.Pem;
import java.util.Base64;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Checks {@code spec.conversion}. Errors have the paths of upstream's internal type. */
final class ConversionRules {

    private static final List<String> STRATEGIES = List.of("None", "Webhook");
    private static final String CLIENT = "spec.conversion.webhookClientConfig";

    private ConversionRules() {}

    static void check(Field spec) {
        Field conversion = spec.at("conversion");
        if (!conversion.set()) {
            return;
        }
        Field strategy = conversion.at("strategy");
        if (!strategy.text().equals("None") && spec.at("preserveUnknownFields").flag()) {
            strategy.invalidText("must be None if spec.preserveUnknownFields is true");
        }
        strategy.nonEmptyOneOf(STRATEGIES);
        Field client = client(spec);
        Field reviews =
                conversion.at("webhook").called(conversion.path()).at("conversionReviewVersions");
        if (!strategy.text().equals("Webhook")) {
            String unused = "should not be set when strategy is not set to Webhook";
            client.forbiddenIfSet(unused);
            reviews.forbiddenUnlessEmpty(unused);
            return;
        }
        if (client.set()) {
            WebhookRules.client(client);
        } else {
            client.required("required when strategy is set to Webhook");
        }
        if (reviews.empty()) {
            reviews.required("");
        } else {
            WebhookRules.reviews(reviews);
        }
    }

    private static Field client(Field spec) {
        return spec.at("conversion").at("webhook").at("clientConfig").called(CLIENT);
    }

    /** A served definition may not get a broken CA bundle, unless its last one was broken too. */
    static void checkBundle(Field spec, JsonNode old) {
        Field bundle = client(spec).at("caBundle");
        if (!usable(bundle.text()) && usable(client(spec.holding(old)).at("caBundle").text())) {
            bundle.invalid("unable to load root certificates: unable to parse bytes as PEM block");
        }
    }

    private static boolean usable(String bundle) {
        return bundle.isEmpty()
                || !Pem.usableCertificates(
                                new String(Base64.getMimeDecoder().decode(bundle), UTF_8))
                        .isEmpty();
    }
}
