package io.jarnetes.apiserver.server.registry.apiextensions;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.admissionregistration.WebhookRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.pem.Pem;
import java.util.Base64;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Checks {@code spec.conversion}. Errors have the paths of upstream's internal type. */
final class ConversionRules {

    private static final List<String> STRATEGIES = List.of("None", "Webhook");
    private static final String STRATEGY = "spec.conversion.strategy";
    private static final String CLIENT = "spec.conversion.webhookClientConfig";
    private static final String REVIEWS = "spec.conversion.conversionReviewVersions";

    private ConversionRules() {}

    static void check(JsonNode spec, FieldErrors errors) {
        if (!spec.has("conversion")) {
            return;
        }
        String strategy = Trees.text(spec, "conversion", "strategy");
        if (!strategy.equals("None") && Trees.flag(spec, "preserveUnknownFields")) {
            errors.invalid(
                    STRATEGY, strategy, "must be None if spec.preserveUnknownFields is true");
        }
        DefinitionRules.oneOf(strategy, STRATEGIES, STRATEGY, errors);
        JsonNode client = Trees.at(spec, "conversion", "webhook", "clientConfig");
        JsonNode reviews = Trees.at(spec, "conversion", "webhook", "conversionReviewVersions");
        if (strategy.equals("Webhook")) {
            webhook(client, reviews, errors);
            return;
        }
        String unused = "should not be set when strategy is not set to Webhook";
        if (client.isObject()) {
            errors.forbidden(CLIENT, unused);
        }
        if (!reviews.isEmpty()) {
            errors.forbidden(REVIEWS, unused);
        }
    }

    private static void webhook(JsonNode client, JsonNode reviews, FieldErrors errors) {
        if (client.isObject()) {
            WebhookRules.client(new Field(client, CLIENT, errors));
        } else {
            errors.required(CLIENT, "required when strategy is set to Webhook");
        }
        if (reviews.isEmpty()) {
            errors.required(REVIEWS, "");
        } else {
            WebhookRules.reviews(new Field(reviews, REVIEWS, errors));
        }
    }

    /** A served definition may not get a broken CA bundle, unless its last one was broken too. */
    static void checkBundle(JsonNode spec, JsonNode old, FieldErrors errors) {
        if (!usable(bundle(spec)) && usable(bundle(old))) {
            errors.invalid(
                    CLIENT + ".caBundle",
                    bundle(spec),
                    "unable to load root certificates: unable to parse bytes as PEM block");
        }
    }

    private static String bundle(JsonNode spec) {
        return Trees.text(spec, "conversion", "webhook", "clientConfig", "caBundle");
    }

    private static boolean usable(String bundle) {
        return bundle.isEmpty()
                || !Pem.usableCertificates(
                                new String(Base64.getMimeDecoder().decode(bundle), UTF_8))
                        .isEmpty();
    }
}
