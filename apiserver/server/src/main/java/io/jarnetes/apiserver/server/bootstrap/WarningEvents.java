package io.jarnetes.apiserver.server.bootstrap;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.informers.Informer;
import io.jarnetes.apiserver.server.registry.Environment;
import io.jarnetes.apiserver.server.registry.core.services.ServiceRepair;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubemodel.Trees;
import java.time.Clock;
import tools.jackson.databind.node.ObjectNode;

/** Reports what the server finds wrong with an object, as an Event and in the log. */
record WarningEvents(Seeder seeder, Clock clock, Log log) implements ServiceRepair.Warnings {

    /**
     * The Event's name depends on the finding, so that is reported again only when it has expired.
     */
    @Override
    public void warn(String controller, ObjectNode object, String reason, String message) {
        String namespace = Meta.namespace(object).isEmpty() ? "default" : Meta.namespace(object);
        String name =
                "%s.%08x"
                        .formatted(
                                Meta.name(object).replace(':', '0'),
                                (Meta.uid(object) + message).hashCode());
        String now = Environment.time(clock.instant());
        ObjectNode event = SystemObjects.object("v1", "Event", namespace, name);
        event.put("type", "Warning").put("reason", reason).put("message", message);
        event.put("firstTimestamp", now).put("lastTimestamp", now).put("count", 1);
        event.put("reportingComponent", controller)
                .putObject("source")
                .put("component", controller);
        ObjectNode about =
                event.putObject("involvedObject")
                        .put("apiVersion", Trees.text(object, "apiVersion"))
                        .put("kind", Trees.text(object, "kind"))
                        .put("name", Meta.name(object))
                        .put("uid", Meta.uid(object));
        Trees.putUnlessEmpty(about, "namespace", Meta.namespace(object));
        try {
            if (seeder.cached("", "events", namespace, name).isEmpty()
                    && seeder.create("", "events", event)) {
                log.warn(message, "object", Informer.key(object));
            }
        } catch (ApiException e) {
            log.warn(message, "object", Informer.key(object), "eventErr", e.getMessage());
        }
    }
}
