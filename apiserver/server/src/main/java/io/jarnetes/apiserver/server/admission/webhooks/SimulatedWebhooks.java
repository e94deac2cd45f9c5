package io.jarnetes.apiserver.server.admission.webhooks;

import io.jarnetes.apiserver.server.reviews.ServiceRoutes;
import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Tells {@code status} which webhooks have only simulated pods, and whether each is skipped. */
public record SimulatedWebhooks(Webhooks webhooks, ServiceRoutes routes) {

    public ObjectNode report() {
        ObjectNode report = Trees.object();
        ArrayNode items = report.putArray("items");
        add(items, true);
        add(items, false);
        return report;
    }

    private void add(ArrayNode items, boolean mutating) {
        boolean skipAll = routes.nodes().config().skipSimulatedWebhooks();
        for (Webhook each : webhooks.all(mutating)) {
            if (each.client().has("service") && routes.isSimulated(each.client().path("service"))) {
                items.addObject()
                        .put("kind", Webhook.kind(mutating))
                        .put("configuration", each.configuration())
                        .put("name", each.name())
                        .put("skipped", skipAll || each.skipSimulated());
            }
        }
    }
}
