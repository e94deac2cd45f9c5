package io.jarnetes.apiserver.server.audit;

import io.jarnetes.apiserver.server.webhook.KubeconfigServer;
import io.jarnetes.kubemodel.Trees;
import java.io.IOException;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code --audit-webhook-config-file}: sends lists of events to another server. */
public final class WebhookSink implements AuditSink {

    private final KubeconfigServer server;
    private final AuditMetrics metrics;

    public WebhookSink(KubeconfigServer server, AuditMetrics metrics) {
        this.server = server;
        this.metrics = metrics;
    }

    @Override
    public boolean write(List<AuditEvent> events) {
        ObjectNode list =
                Trees.object().put("kind", "EventList").put("apiVersion", "audit.k8s.io/v1");
        list.putObject("metadata");
        ArrayNode items = list.putArray("items");
        for (AuditEvent event : events) {
            ObjectNode item = items.addObject();
            // The list has these fields for all its items.
            event.tree()
                    .properties()
                    .forEach(field -> {
                        if (!field.getKey().equals("kind")
                                && !field.getKey().equals("apiVersion")) {
                            item.set(field.getKey(), field.getValue());
                        }
                    });
        }
        try {
            server.deliver(list);
            return true;
        } catch (IOException e) {
            metrics.lost("webhook", events.size(), String.valueOf(e.getMessage()));
            return false;
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
