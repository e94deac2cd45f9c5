package io.jarnetes.backup.export;

import io.jarnetes.backup.values.Ref;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Names the webhooks that can't answer before the export is applied. */
record Webhooks(Lookup lookup, Chosen chosen, Notes notes) {
    void name() {
        if (chosen.items().values().stream().noneMatch(item -> item.is("services"))) {
            return;
        }
        for (String kind : List.of("mutating", "validating")) {
            for (Item item : lookup.existing(kind + "webhookconfigurations", "")) {
                JsonNode configuration = lookup.object(item);
                if (configuration != null
                        && configuration
                                .path("webhooks")
                                .valueStream()
                                .anyMatch(this::needsChosenService)) {
                    notes.name(
                            "these call a Service of this export; if they refuse objects, set their failurePolicy to Ignore until its Pods run",
                            item);
                }
            }
        }
    }

    private boolean needsChosenService(JsonNode webhook) {
        JsonNode service = webhook.at("/clientConfig/service");
        String key =
                lookup.key("services", Ref.text(service, "/namespace"), Ref.text(service, "/name"));
        return chosen.items().containsKey(key)
                && !Ref.text(webhook, "/failurePolicy").equals("Ignore");
    }
}
