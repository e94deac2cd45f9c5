package io.jarnetes.controllermanager.endpoints;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.OwnWrites;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.networking.EndpointSlice;
import io.jarnetes.kubemodel.objects.networking.Endpoints;
import io.jarnetes.kubemodel.objects.networking.Service;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Mirrors to EndpointSlices the Endpoints that somebody wrote for a Service by hand. */
public final class EndpointSliceMirroring implements Controller {

    private static final String ACCOUNT = "endpointslicemirroring-controller";
    private static final String SKIP = "endpointslice.kubernetes.io/skip-mirror";
    private static final String LEADER = "control-plane.alpha.kubernetes.io/leader";

    private final ApiClient client;
    private final Informer services;
    private final Informer endpoints;
    private final Informer slices;
    private final OwnWrites writes;
    private final Keyed loop;
    private final int most;

    private EndpointSliceMirroring(ControllerContext context) {
        this.most = context.settings().get(Tunable.MIRRORED_ADDRESSES);
        this.client = context.client(ACCOUNT);
        this.services = context.informer(Resource.SERVICES);
        this.endpoints = context.informer(Resource.ENDPOINTS);
        this.slices = context.informer(Resource.ENDPOINT_SLICES);
        this.writes = new OwnWrites(slices, context.monotonic());
        this.loop =
                new Keyed(
                                context,
                                "endpoint_slice_mirroring",
                                Tunable.MIRRORING_SYNCS,
                                this::reconcile)
                        .watch(services)
                        .watch(endpoints)
                        .watch(slices, EndpointSliceMirroring::mirrored);
    }

    public static Controller start(ControllerContext context) {
        EndpointSliceMirroring controller = new EndpointSliceMirroring(context);
        controller.loop.start();
        return controller;
    }

    private static List<String> mirrored(KubeObject slice) {
        return slice.label(Slices.MANAGED_BY).equals(Mirror.MANAGER)
                ? List.of(KubeObject.key(slice.namespace(), slice.label(Slices.SERVICE_NAME)))
                : List.of();
    }

    private void reconcile(String key) {
        if (!writes.settled(key)) {
            return;
        }
        Endpoints there = endpoints.get(key).map(Endpoints::new).orElse(null);
        Service service = services.get(key).map(Service::new).orElse(null);
        List<ObjectNode> contents =
                there != null && service != null && wanted(there, service)
                        ? Mirror.of(there, most)
                        : List.of();
        List<EndpointSlice> spare = new ArrayList<>(existing(key));
        for (ObjectNode content : contents) {
            EndpointSlice old = take(spare, content);
            if (old == null) {
                create(key, content);
            } else {
                update(old, content);
            }
        }
        spare.forEach(this::delete);
        if (service == null) {
            writes.forget(key);
        }
    }

    private static boolean wanted(Endpoints endpoints, Service service) {
        return !service.hasSelector()
                && !endpoints.label(SKIP).equals("true")
                && !endpoints.annotations().containsKey(LEADER);
    }

    private static String namespace(String key) {
        return key.substring(0, key.indexOf('/'));
    }

    private List<EndpointSlice> existing(String key) {
        return slices.list(namespace(key)).stream()
                .map(EndpointSlice::new)
                .filter(slice -> mirrored(slice).contains(key) && !slice.deleting())
                .toList();
    }

    /** Takes the slice with the same ports; addresses stay in slices of their own family. */
    private static @org.jspecify.annotations.Nullable EndpointSlice take(
            List<EndpointSlice> spare, ObjectNode content) {
        EndpointSlice wanted = new EndpointSlice(KubeObject.of(content));
        for (EndpointSlice slice : spare) {
            if (slice.addressType().equals(wanted.addressType())
                    && Trees.same(slice.ports(), wanted.ports())) {
                spare.remove(slice);
                return slice;
            }
        }
        return null;
    }

    private void create(String key, ObjectNode content) {
        try {
            writes.created(key, client.create(Resource.ENDPOINT_SLICES, namespace(key), content));
        } catch (ApiException e) {
            if (!e.namespaceTerminating()) {
                throw e;
            }
        }
    }

    private void update(EndpointSlice old, ObjectNode content) {
        ObjectNode tree = old.copy();
        tree.set("endpoints", content.path("endpoints"));
        ObjectNode metadata = tree.withObjectProperty("metadata");
        for (String field : List.of("labels", "annotations")) {
            metadata.remove(field);
            if (Trees.present(content, "metadata", field)) {
                metadata.set(field, Trees.at(content, "metadata", field));
            }
        }
        if (!Trees.same(tree, old.tree())) {
            client.update(Resource.ENDPOINT_SLICES, tree);
        }
    }

    private void delete(EndpointSlice slice) {
        client.deleteIfThere(Resource.ENDPOINT_SLICES.path(slice), null);
    }

    @Override
    public void close() {
        loop.close();
    }
}
