package io.jarnetes.controllermanager.volume;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;

/**
 * Records an event for bound claims that request more than they have. External drivers expand
 * volumes; upstream has no built-in plugin left that could.
 */
public final class VolumeExpander {

    private static final String ACCOUNT = "expand-controller";

    private VolumeExpander() {}

    public static Controller start(ControllerContext context) {
        Informer claims = context.informer(Resource.PERSISTENT_VOLUME_CLAIMS);
        EventRecorder events = context.events("volume_expand", ACCOUNT);
        return new Keyed(
                        context,
                        "volume_expand",
                        1,
                        key ->
                                claims.get(key)
                                        .map(PersistentVolumeClaim::new)
                                        .filter(VolumeExpander::asksForMore)
                                        .ifPresent(claim ->
                                                events.normal(
                                                        claim,
                                                        "ExternalExpanding",
                                                        "waiting for an external controller to"
                                                                + " expand this PVC")))
                .watch(claims)
                .start();
    }

    private static boolean asksForMore(PersistentVolumeClaim claim) {
        return claim.bound() && claim.requested().compareTo(claim.granted()) > 0;
    }
}
