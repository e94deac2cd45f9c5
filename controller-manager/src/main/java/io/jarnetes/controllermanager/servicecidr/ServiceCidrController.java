package io.jarnetes.controllermanager.servicecidr;

import io.jarnetes.controllermanager.framework.Conditions;
import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.networking.ServiceCidr;
import io.jarnetes.kubemodel.syntax.AddressRange;
import io.jarnetes.kubemodel.syntax.IpAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Keeps a deleted range until none of its addresses is in use, or another range contains them. */
public final class ServiceCidrController {

    private static final String FINALIZER = "networking.k8s.io/service-cidr-finalizer";

    /** Upstream's delay, in which all API servers stop allocating from a deleted range. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private final Clock clock;
    private final ApiClient client;
    private final Informer ranges;
    private final Informer addresses;
    private final Keyed keyed;

    private ServiceCidrController(ControllerContext context) {
        this.clock = context.clock();
        this.client = context.client("service-cidrs-controller");
        this.ranges = context.informer(Resource.SERVICE_CIDRS);
        this.addresses = context.informer(Resource.IP_ADDRESSES);
        this.keyed =
                new Keyed(context, "ipaddresses", 5, this::reconcile)
                        .watch(ranges)
                        .watch(ranges, range -> deleted())
                        .watch(addresses, address -> deleted());
    }

    public static Controller start(ControllerContext context) {
        return new ServiceCidrController(context).keyed.start();
    }

    private List<String> deleted() {
        return ranges.list().stream().filter(KubeObject::deleting).map(KubeObject::name).toList();
    }

    private void reconcile(String name) {
        ServiceCidr range = ranges.get(name).map(ServiceCidr::new).orElse(null);
        if (range == null) {
            return;
        }
        if (range.deleting()) {
            Duration left =
                    Duration.between(
                            clock.instant(), range.deletionTimestamp().orElseThrow().plus(GRACE));
            if (inUse(range)) {
                ready(
                        range,
                        "False",
                        "Terminating",
                        "There are still IPAddresses referencing the ServiceCIDR, please remove"
                                + " them or create a new ServiceCIDR");
            } else if (left.isPositive()) {
                keyed.addAfter(name, left);
            } else if (range.finalizers().contains(FINALIZER)) {
                finalizer(range, false);
            }
            return;
        }
        if (!range.finalizers().contains(FINALIZER)) {
            finalizer(range, true);
            return;
        }
        ready(range, "True", "", "Kubernetes Service CIDR is ready");
    }

    private boolean inUse(ServiceCidr range) {
        List<ServiceCidr> others =
                ranges.list().stream()
                        .map(ServiceCidr::new)
                        .filter(other -> !other.deleting())
                        .toList();
        return addresses.list().stream()
                .filter(address ->
                        address.label("ipaddress.kubernetes.io/managed-by")
                                .equals("ipallocator.k8s.io"))
                .filter(address -> gives(range, address))
                .anyMatch(address -> others.stream().noneMatch(other -> gives(other, address)));
    }

    private static boolean gives(ServiceCidr range, KubeObject address) {
        byte[] ip = IpAddress.bytes(address.name());
        return ip != null
                && range.cidrs().stream().anyMatch(cidr -> AddressRange.parse(cidr).gives(ip));
    }

    private void finalizer(KubeObject range, boolean wanted) {
        List<String> left =
                new ArrayList<>(
                        range.finalizers().stream().filter(f -> !f.equals(FINALIZER)).toList());
        if (wanted) {
            left.add(FINALIZER);
        }
        client.patch(
                Resource.SERVICE_CIDRS.path(range),
                ApiClient.Patch.MERGE,
                Json.of(
                        "metadata",
                        Json.of("resourceVersion", range.resourceVersion(), "finalizers", left)));
    }

    /** A metav1.Condition must have a reason and a message, even if they are empty. */
    private void ready(KubeObject range, String value, String reason, String message) {
        ObjectNode tree = range.copy();
        ObjectNode status = tree.withObjectProperty("status");
        if (!Conditions.set(status, "Ready", value, reason, message, clock.instant())) {
            return;
        }
        ((ObjectNode) Condition.of(status, "Ready").tree()).put("reason", reason);
        client.update(Resource.SERVICE_CIDRS, tree, "status");
    }
}
