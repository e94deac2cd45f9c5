package io.jarnetes.cluster.workers;

import io.jarnetes.base.ServerTime;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.ReconcileLoop;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubeclient.informers.Informers;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.networking.EndpointSlice;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * The add-on load-balancer: writes a {@link LoadBalancerPlan} into Services and Nodes. The workers'
 * script {@code routes} takes the addresses, and kube-proxy carries the traffic.
 */
final class LoadBalancers implements AutoCloseable {

    private static final String NAME = "load-balancer";

    private final ApiClient client;
    private final Informers informers;
    private final EventRecorder events;
    private final ReconcileLoop<String> loop;

    LoadBalancers(ApiClient client, ServerTime time, Log log, Supervisor supervisor) {
        this.client = client;
        informers = new Informers(client, log, supervisor);
        events =
                new EventRecorder(
                        client, EventRecorder.Style.CORE, NAME, "", time.clock(), log, supervisor);
        loop = new ReconcileLoop<>(NAME, 1, time, log, supervisor, _ -> reconcile());
    }

    void start() {
        informers.of(Resource.NODES).handle(Informer.Handler.of(_ -> loop.add(NAME)));
        informers.of(Resource.SERVICES).handle(Informer.Handler.ofBothStates(this::changed));
        informers.of(Resource.ENDPOINT_SLICES).handle(Informer.Handler.of(this::endpointsChanged));
        loop.start();
    }

    private void changed(KubeObject service) {
        if (LoadBalancerPlan.isOurs(service)) {
            loop.add(NAME);
        }
    }

    private void endpointsChanged(KubeObject slice) {
        informers
                .of(Resource.SERVICES)
                .get(slice.namespace(), slice.label("kubernetes.io/service-name"))
                .ifPresent(this::changed);
    }

    private void reconcile() {
        informers.awaitSynced();
        // A cache that lacks the last pass's writes would give an address away twice.
        List<KubeObject> services = services(client);
        List<Node> nodes = nodes(client);
        List<KubeObject> slices = informers.of(Resource.ENDPOINT_SLICES).list();
        LoadBalancerPlan plan = new LoadBalancerPlan(services, nodes, EndpointSlice.all(slices));
        nodes.forEach(node -> hold(client, node, plan.heldBy(node)));
        for (KubeObject service : services) {
            String address = plan.address(service);
            publish(client, service, address);
            if (address.isEmpty()) {
                events.warning(service, "SyncLoadBalancerFailed", plan.failureReason(service));
            } else if (!address.equals(LoadBalancerPlan.currentIp(service))) {
                events.normal(service, "EnsuredLoadBalancer", "Assigned the address " + address);
            }
        }
    }

    /** Takes all addresses back. */
    static void withdraw(ApiClient client) {
        services(client).forEach(service -> publish(client, service, ""));
        nodes(client).forEach(node -> hold(client, node, ""));
    }

    private static List<KubeObject> services(ApiClient client) {
        return list(client, Resource.SERVICES, "?fieldSelector=spec.type%3DLoadBalancer").stream()
                .filter(LoadBalancerPlan::isOurs)
                .toList();
    }

    private static List<Node> nodes(ApiClient client) {
        return Node.all(list(client, Resource.NODES, ""));
    }

    private static List<KubeObject> list(ApiClient client, Resource resource, String query) {
        return Trees.objects(client.get(resource.path() + query), "items").stream()
                .map(item -> item.put("apiVersion", "v1").put("kind", resource.kind()))
                .map(KubeObject::of)
                .toList();
    }

    private static void publish(ApiClient client, KubeObject service, String address) {
        if (address.equals(LoadBalancerPlan.currentIp(service))) {
            return;
        }
        ObjectNode status = service.copyOfStatus();
        ObjectNode balancer = status.putObject("loadBalancer");
        if (!address.isEmpty()) {
            balancer.putArray("ingress").addObject().put("ip", address);
        }
        client.updateStatus(Resource.SERVICES, service, status);
    }

    private static void hold(ApiClient client, Node node, String addresses) {
        if (!addresses.equals(node.annotations().getOrDefault(LoadBalancerPlan.HELD, ""))) {
            ObjectNode patch = Trees.object();
            patch.withObject("/metadata/annotations")
                    .put(LoadBalancerPlan.HELD, addresses.isEmpty() ? null : addresses);
            client.submit(Resource.NODES.path(node), ApiClient.Patch.MERGE, patch);
        }
    }

    @Override
    public void close() {
        loop.close();
        informers.close();
        events.close();
    }
}
