package io.jarnetes.apiserver.server.admission.webhooks;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.matching.VersionedRequest;
import io.jarnetes.apiserver.server.reviews.HookClient;
import io.jarnetes.apiserver.server.reviews.HookClients;
import io.jarnetes.apiserver.server.reviews.HookException;
import io.jarnetes.apiserver.server.trace.RequestListener;
import io.jarnetes.apiserver.server.trace.WaitTime;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.simulated.WebhookSkip;
import io.jarnetes.text.Excerpt;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.Shell;
import java.util.UUID;
import tools.jackson.databind.node.ObjectNode;

/**
 * Asks one webhook about one request.
 *
 * @param skipSimulated whether requests pass all webhooks whose pods are simulated
 */
record WebhookCall(HookClients clients, TreeCodec codec, boolean skipSimulated) {

    /** The request keeps them to its end, although only the first 4,096 characters are sent. */
    private static final int MAX_WARNINGS = 256;

    /**
     * The webhook's response, which allows the request.
     *
     * @param mutating whether it may have a patch
     * @throws ApiException when the webhook refuses the request, or may not be called for dry runs
     * @throws HookException when it can't be called, or its response is invalid
     */
    ObjectNode ask(Webhook webhook, VersionedRequest request, boolean mutating)
            throws HookException {
        AdmissionAttributes attributes = request.attributes();
        if (attributes.dryRun() && !webhook.allowsDryRun()) {
            throw ApiException.badRequest(
                    "admission webhook "
                            + GoQuote.of(webhook.name())
                            + " does not support dry run");
        }
        ObjectNode response = response(webhook, request, mutating);
        Trees.map(response, "auditAnnotations")
                .forEach((key, value) -> attributes.annotate(webhook.name(), key, value));
        Trees.texts(response, "warnings").stream()
                .limit(MAX_WARNINGS)
                .map(Excerpt::of)
                .forEach(attributes.warnings());
        if (!Trees.flag(response, "allowed")) {
            throw Denial.of(webhook.name(), response);
        }
        return response;
    }

    private ObjectNode response(Webhook webhook, VersionedRequest request, boolean mutating)
            throws HookException {
        AdmissionAttributes attributes = request.attributes();
        Review review;
        try {
            String uid = UUID.randomUUID().toString();
            review = Review.of(request, webhook.reviewVersions(), uid, codec);
        } catch (HookException e) {
            throw failed(webhook, "could not create admission objects: " + e.getMessage());
        }
        HookClient client;
        try {
            client = clients.of(webhook.client());
        } catch (HookException e) {
            throw failed(webhook, "could not get REST client: " + e.getMessage());
        }
        ObjectNode answer;
        long start = System.nanoTime();
        try {
            answer = client.ask(review.kind(), review.body(), webhook.timeout());
        } catch (HookException e) {
            return unanswered(webhook, attributes, mutating, e);
        } finally {
            WaitTime.waitedSince(start);
        }
        try {
            return review.response(answer, mutating);
        } catch (HookException e) {
            throw failed(webhook, "received invalid webhook response: " + e.getMessage());
        }
    }

    /**
     * Lets a request pass a webhook in simulated pods if the user has asked for that.
     *
     * @throws HookException otherwise, so that the failure policy decides
     */
    private ObjectNode unanswered(
            Webhook webhook, AdmissionAttributes attributes, boolean mutating, HookException e)
            throws HookException {
        String error = "failed to call webhook: " + e.getMessage();
        String why = e.whySimulated().orElseThrow(() -> failed(webhook, error));
        String name = "admission webhook " + GoQuote.of(webhook.name());
        boolean skipped = skipSimulated || webhook.skipSimulated();
        if (!skipped && !webhook.failsOpen()) {
            RequestListener.current().simulated("the " + name);
            throw failed(webhook, error + ". " + howToSkip(webhook, mutating));
        }
        attributes.warnings().accept(name + " was skipped: " + why);
        if (!skipped) {
            throw failed(webhook, error);
        }
        RequestListener.current().skipped(webhook.name(), why);
        return Trees.object().put("allowed", true);
    }

    /** The command comes last, so that it can be copied up to the end of the line. */
    private static String howToSkip(Webhook webhook, boolean mutating) {
        return "Starting with --kube-apiserver-arg="
                + WebhookSkip.FLAG
                + "=true skips all such webhooks. To skip only this configuration, run: kubectl "
                + Shell.line(WebhookSkip.kubectl(Webhook.kind(mutating), webhook.configuration()));
    }

    static HookException failed(Webhook webhook, String why) {
        return new HookException(
                "failed calling webhook " + GoQuote.of(webhook.name()) + ": " + why);
    }
}
