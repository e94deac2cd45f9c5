package io.jarnetes.apiserver.server.admission.webhooks;

import io.jarnetes.apiserver.server.admission.matching.Criteria;
import io.jarnetes.apiserver.server.admission.matching.MatchConditions;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.simulated.WebhookSkip;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One webhook of a configuration.
 *
 * @param configuration the name of the object that contains it
 * @param id unique among all webhooks
 * @param failsOpen whether requests go on when it can't be called (failurePolicy Ignore)
 * @param skipSimulated whether its configuration lets requests go on if its pods are simulated
 * @param reinvoked whether it is called again when others have changed the object after it
 * @param reviewVersions that it understands, in order of preference
 */
record Webhook(
        String configuration,
        String name,
        String id,
        Criteria criteria,
        MatchConditions conditions,
        boolean failsOpen,
        boolean skipSimulated,
        boolean reinvoked,
        String sideEffects,
        Duration timeout,
        List<String> reviewVersions,
        JsonNode client) {

    private static final long USUAL_SECONDS = 10;
    private static final Set<String> HARMLESS = Set.of("None", "NoneOnDryRun");

    /** All webhooks of a configuration, in its order. */
    static List<Webhook> read(ObjectNode configuration) {
        String name = Trees.name(configuration);
        List<Webhook> webhooks = new ArrayList<>();
        for (JsonNode each : Trees.items(configuration, "webhooks")) {
            webhooks.add(
                    new Webhook(
                            name,
                            Trees.text(each, "name"),
                            name + "/" + webhooks.size(),
                            Criteria.ofWebhook(each),
                            MatchConditions.read(each),
                            Trees.text(each, "failurePolicy").equals("Ignore"),
                            WebhookSkip.isAnnotated(configuration),
                            Trees.text(each, "reinvocationPolicy").equals("IfNeeded"),
                            Trees.text(each, "sideEffects"),
                            Duration.ofSeconds(Trees.number(each, USUAL_SECONDS, "timeoutSeconds")),
                            Trees.texts(each, "admissionReviewVersions"),
                            each.path("clientConfig")));
        }
        return webhooks;
    }

    /** The kind of a configuration, as kubectl spells it. */
    static String kind(boolean mutating) {
        return (mutating ? "mutating" : "validating") + "webhookconfiguration";
    }

    /** Whether it may be called for a write that stores nothing. */
    boolean allowsDryRun() {
        return HARMLESS.contains(sideEffects);
    }
}
