package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.storage.Lister;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.base.metrics.Metrics;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

/** How many objects there are of each resource, as far as is known. */
@Singleton
final class ObjectCounts {

    private final Storage storage;
    private final Metrics metrics;

    /**
     * @param registry has asked {@code storage} for every built-in resource
     */
    @Inject
    ObjectCounts(Storage storage, Registry registry, Metrics metrics) {
        this.storage = storage;
        this.metrics = metrics;
    }

    /** Adds the metric, with a series for each resource that there is now. */
    void measure() {
        Metrics.Family<Metrics.Gauge> objects =
                metrics.gauges(
                        "apiserver_resource_objects",
                        "[ALPHA] Number of stored objects at the time of last check split by kind."
                                + " In case of a fetching error, the value will be -1.",
                        "group",
                        "resource");
        for (Storage.Resource each : storage.resources()) {
            objects.with(each.group(), each.name()).from(each.lister()::count);
        }
    }

    /** The number of objects of the resource that a request is about; 0 when it isn't known. */
    int of(Attributes asked) {
        if (!asked.resourceRequest()) {
            return 0;
        }
        Lister lister = storage.lister(asked.apiGroup(), asked.resource());
        return lister == null ? 0 : lister.count();
    }
}
