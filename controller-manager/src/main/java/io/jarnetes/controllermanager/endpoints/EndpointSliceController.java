package io.jarnetes.controllermanager.endpoints;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.networking.EndpointSlice;
import io.jarnetes.kubemodel.objects.networking.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps the EndpointSlices of Services that have a selector. */
public final class EndpointSliceController {

    private static final String ACCOUNT = "endpointslice-controller";

    /**
     * The key for a change of any node. Only the keys of Services have a slash; others name nodes.
     */
    private static final String ZONES = "";

    private final EventRecorder events;
    private final Informer services;
    private final Informer pods;
    private final Informer nodes;
    private final ManagedSlices slices;
    private final Keyed keyed;
    private final int most;

    private EndpointSliceController(ControllerContext context) {
        this.events = context.events("endpoint-slice-controller", ACCOUNT);
        this.services = context.informer(Resource.SERVICES);
        this.pods = context.informer(Resource.PODS);
        this.nodes = context.informer(Resource.NODES);
        this.keyed =
                new Keyed(context, "endpoint_slice", Tunable.ENDPOINT_SLICE_SYNCS, this::reconcile);
        this.slices = new ManagedSlices(context, ACCOUNT, Slices.MANAGER, keyed::addPaced);
        this.most = context.settings().get(Tunable.ENDPOINTS_PER_SLICE);
        Duration batch = context.settings().get(Tunable.ENDPOINT_SLICE_BATCH);
        ServiceWatch.follow(services, pods, key -> keyed.addPaced(key, batch));
        pods.index("node", pod -> List.of(new Pod(pod).nodeName()));
        nodes.handle(new NodeHandler());
    }

    public static Controller start(ControllerContext context) {
        return new EndpointSliceController(context).keyed.start();
    }

    private final class NodeHandler implements Informer.Handler {
        @Override
        public void added(KubeObject node) {
            keyed.add(node.name());
            keyed.add(ZONES);
        }

        @Override
        public void updated(KubeObject before, KubeObject after) {
            if (Hints.concern(new Node(before), new Node(after))) {
                added(after);
            }
        }

        @Override
        public void deleted(KubeObject node) {
            added(node);
        }
    }

    private void reconcile(String key) {
        if (key.equals(ZONES)) {
            services.list().stream()
                    .filter(Hints::proportional)
                    .map(KubeObject::key)
                    .forEach(keyed::add);
        } else if (!key.contains("/")) {
            pods.byIndex("node", key).forEach(new ServiceWatch(services, keyed::addPaced)::added);
        } else {
            Service service = services.get(key).map(Service::new).orElse(null);
            if (service == null) {
                slices.forget(key);
                keyed.read(key, 0);
            } else if (service.selectsPods()) {
                slices.of(key).ifPresent(existing -> reconcile(service, existing));
            }
        }
    }

    private void reconcile(Service service, List<EndpointSlice> existing) {
        List<Pod> all = Pod.all(pods.list(service.namespace()));
        keyed.read(service.key(), all.size());
        List<Backends.Backend> placed = new ArrayList<>(Backends.of(service, all, true));
        List<Backends.Backend> lost =
                service.publishNotReadyAddresses()
                        ? List.of()
                        : placed.stream().filter(each -> nodes.get(each.node()).isEmpty()).toList();
        placed.removeAll(Set.copyOf(lost));
        Hints hints = new Hints(service, () -> Node.all(nodes.list()));
        try {
            slices.write(
                    service.key(),
                    new Slices(service, this::zone, hints, most).reconcile(placed, existing));
        } catch (ApiException e) {
            if (!e.conflict()) {
                failed(service, e.getMessage());
            }
            throw e;
        }
        for (Hints.Notice notice : hints.notices()) {
            if (notice.enabled()) {
                events.normal(service, "TopologyAwareHintsEnabled", notice.message());
            } else {
                events.warning(service, "TopologyAwareHintsDisabled", notice.message());
            }
        }
        if (!lost.isEmpty()) {
            failed(service, skipped(service, lost));
        }
    }

    private static String skipped(Service service, List<Backends.Backend> lost) {
        List<String> texts =
                lost.stream()
                        .map(each ->
                                "skipping Pod %s for Service %s: Node %s Not Found"
                                        .formatted(each.pod().name(), service.key(), each.node()))
                        .toList();
        return texts.size() == 1 ? texts.getFirst() : "[" + String.join(", ", texts) + "]";
    }

    private void failed(Service service, @Nullable String why) {
        events.warning(
                service,
                "FailedToUpdateEndpointSlices",
                "Error updating Endpoint Slices for Service " + service.key() + ": " + why);
    }

    private String zone(String node) {
        return nodes.get(node).map(Node::new).map(Node::zone).orElse("");
    }
}
