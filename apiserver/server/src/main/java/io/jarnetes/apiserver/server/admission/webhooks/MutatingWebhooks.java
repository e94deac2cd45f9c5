package io.jarnetes.apiserver.server.admission.webhooks;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Catalog;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.Reinvocation;
import io.jarnetes.apiserver.server.admission.Reinvoked;
import io.jarnetes.apiserver.server.admission.matching.RequestMatcher;
import io.jarnetes.apiserver.server.admission.matching.VersionedRequest;
import io.jarnetes.apiserver.server.reviews.HookException;
import io.jarnetes.apiserver.server.trace.RequestListener;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Webhooks that may change the object, one after the other. */
final class MutatingWebhooks implements AdmissionPlugin {

    private static final String MUTATION = "mutation.webhook.admission.k8s.io/";
    private static final String PATCH = "patch.webhook.admission.k8s.io/";

    private final Catalog<Webhook> configurations;
    private final RequestMatcher matcher;
    private final Selected selected;
    private final WebhookCall call;
    private final PatchedObject patches;
    private final Log log;

    MutatingWebhooks(
            Catalog<Webhook> configurations,
            RequestMatcher matcher,
            Selected selected,
            WebhookCall call,
            PatchedObject patches,
            Log log) {
        this.configurations = configurations;
        this.matcher = matcher;
        this.selected = selected;
        this.call = call;
        this.patches = patches;
        this.log = log;
    }

    @Override
    public String name() {
        return "MutatingAdmissionWebhook";
    }

    @Override
    public boolean handles(Operation operation) {
        return true;
    }

    @Override
    public void mutate(AdmissionAttributes attributes, Reinvocation rounds) {
        List<Webhook> webhooks = Webhooks.current(configurations, attributes);
        if (webhooks.isEmpty()) {
            return;
        }
        Reinvoked notes = rounds.notes(this, Reinvoked.class, Reinvoked::new);
        notes.begin(rounds, attributes.object());
        for (int i = 0; i < webhooks.size(); i++) {
            Webhook webhook = webhooks.get(i);
            VersionedRequest request = selected.by(webhook, attributes).orElse(null);
            // The second round calls only webhooks that were called in the first.
            boolean asked = !rounds.again() || notes.isDue(webhook.id());
            if (request != null && asked) {
                ask(
                        webhook,
                        request,
                        "round_" + (rounds.again() ? 1 : 0) + "_index_" + i,
                        () -> {
                            notes.changed();
                            rounds.want();
                        });
                if (webhook.reinvoked()) {
                    notes.add(webhook.id());
                }
            }
        }
        notes.end(attributes.object());
    }

    private void ask(Webhook webhook, VersionedRequest request, String at, Runnable whenChanged) {
        AdmissionAttributes attributes = request.attributes();
        boolean changed = false;
        try {
            changed = change(webhook, request, at);
        } catch (HookException e) {
            if (!webhook.failsOpen()) {
                log.warn("Failed calling webhook, failing closed", "err", e.getMessage());
                throw ApiException.internalError(String.valueOf(e.getMessage()));
            }
            log.warn("Failed calling webhook, failing open", "err", e.getMessage());
            RequestListener.current().failedOpen(webhook.name(), String.valueOf(e.getMessage()));
            attributes.annotations().accept("failed-open." + MUTATION + at, webhook.name());
        } finally {
            attributes
                    .annotations()
                    .accept(MUTATION + at, about(webhook).put("mutated", changed).toString());
        }
        if (changed) {
            whenChanged.run();
        }
    }

    private boolean change(Webhook webhook, VersionedRequest request, String at)
            throws HookException {
        ObjectNode response = call.ask(webhook, request, true);
        ObjectNode changed;
        JsonNode operations;
        String type = Trees.text(response, "patchType");
        try {
            operations = PatchedObject.operations(response);
            if (operations.isEmpty()) {
                return false;
            }
            changed = patches.apply(webhook, request.object(), operations, type);
        } catch (HookException e) {
            throw WebhookCall.failed(webhook, String.valueOf(e.getMessage()));
        }
        ObjectNode patch = about(webhook);
        patch.set("patch", operations);
        request.attributes()
                .annotations()
                .accept(PATCH + at, patch.put("patchType", type).toString());
        ObjectNode before = request.object();
        boolean other = before == null || !Semantic.equal(before, changed);
        matcher.replace(request.attributes(), changed);
        return other;
    }

    private static ObjectNode about(Webhook webhook) {
        return Trees.object()
                .put("configuration", webhook.configuration())
                .put("webhook", webhook.name());
    }
}
