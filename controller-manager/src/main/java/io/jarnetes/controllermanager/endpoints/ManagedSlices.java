package io.jarnetes.controllermanager.endpoints;

import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.OwnWrites;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.networking.EndpointSlice;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/** Finds and writes the EndpointSlices of one controller, by the key of their Service. */
final class ManagedSlices {

    private final ApiClient client;
    private final Informer slices;
    private final OwnWrites writes;
    private final String manager;

    /**
     * @param manager the value of the label that marks this controller's slices
     * @param wake takes the key of a Service whose slices have changed
     */
    ManagedSlices(
            ControllerContext context, String account, String manager, Consumer<String> wake) {
        this.client = context.client(account);
        this.slices = context.informer(Resource.ENDPOINT_SLICES);
        this.writes = new OwnWrites(slices, context.monotonic());
        this.manager = manager;
        // A slice whose labels were changed is missing from the Service that it had before.
        slices.handle(Informer.Handler.ofBothStates(slice -> service(slice).ifPresent(wake)));
    }

    private Optional<String> service(KubeObject slice) {
        return slice.label(SlicePlan.MANAGED_BY).equals(manager)
                ? Optional.of(
                        KubeObject.key(slice.namespace(), slice.label(SlicePlan.SERVICE_NAME)))
                : Optional.empty();
    }

    /** Empty while the informer lacks a slice that we created; its arrival wakes the Service. */
    Optional<List<EndpointSlice>> of(String key) {
        if (!writes.settled(key)) {
            return Optional.empty();
        }
        return Optional.of(
                slices.list(key.substring(0, key.indexOf('/'))).stream()
                        .filter(slice ->
                                !slice.deleting() && service(slice).equals(Optional.of(key)))
                        .map(EndpointSlice::new)
                        .toList());
    }

    void write(String key, SlicePlan.Changes changes) {
        try {
            for (ObjectNode slice : changes.create()) {
                writes.created(
                        key,
                        client.create(Resource.ENDPOINT_SLICES, Trees.namespace(slice), slice));
            }
        } catch (ApiException e) {
            if (e.namespaceTerminating()) {
                return;
            }
            throw e;
        }
        changes.update().forEach(slice -> client.update(Resource.ENDPOINT_SLICES, slice));
        for (EndpointSlice slice : changes.delete()) {
            client.deleteIfThere(Resource.ENDPOINT_SLICES.path(slice), null);
        }
    }

    void forget(String key) {
        writes.forget(key);
    }
}
