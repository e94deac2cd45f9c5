package io.jarnetes.controllermanager.endpoints;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.objects.networking.EndpointSlice;
import io.jarnetes.kubemodel.objects.networking.Endpoints;
import io.jarnetes.kubemodel.objects.networking.Service;
import java.util.List;

/** Mirrors to EndpointSlices the Endpoints that somebody wrote for a Service by hand. */
public final class EndpointSliceMirroring {

    private static final String ACCOUNT = "endpointslicemirroring-controller";
    private static final String SKIP = "endpointslice.kubernetes.io/skip-mirror";
    private static final String LEADER = "control-plane.alpha.kubernetes.io/leader";

    private final EventRecorder events;
    private final Informer services;
    private final Informer endpoints;
    private final ManagedSlices slices;
    private final Keyed keyed;
    private final int most;

    private EndpointSliceMirroring(ControllerContext context) {
        this.most = context.settings().get(Tunable.MIRRORED_ADDRESSES);
        this.events = context.events("endpoint-slice-mirroring-controller", ACCOUNT);
        this.services = context.informer(Resource.SERVICES);
        this.endpoints = context.informer(Resource.ENDPOINTS);
        this.keyed =
                new Keyed(
                                context,
                                "endpoint_slice_mirroring",
                                Tunable.MIRRORING_SYNCS,
                                this::reconcile)
                        .watch(services)
                        .watch(endpoints);
        this.slices = new ManagedSlices(context, ACCOUNT, Mirror.MANAGER, keyed::add);
    }

    public static Controller start(ControllerContext context) {
        return new EndpointSliceMirroring(context).keyed.start();
    }

    private void reconcile(String key) {
        List<EndpointSlice> existing = slices.of(key).orElse(null);
        if (existing == null) {
            return;
        }
        Endpoints there = endpoints.get(key).map(Endpoints::new).orElse(null);
        Service service = services.get(key).map(Service::new).orElse(null);
        if (there == null || service == null || !wanted(there, service)) {
            slices.write(key, new SlicePlan.Changes(List.of(), List.of(), existing));
            return;
        }
        Mirror mirror = new Mirror(there, most);
        if (mirror.skipped() > 0) {
            events.warning(
                    there,
                    "TooManyAddressesToMirror",
                    ("A max of %s addresses can be mirrored to EndpointSlices per Endpoints subset."
                                    + " %s addresses were skipped")
                            .formatted(most, mirror.skipped()));
        }
        slices.write(key, mirror.changes(existing));
    }

    private static boolean wanted(Endpoints endpoints, Service service) {
        return !service.hasSelector()
                && !endpoints.label(SKIP).equals("true")
                && !endpoints.annotations().containsKey(LEADER);
    }
}
