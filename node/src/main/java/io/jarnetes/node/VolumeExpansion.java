package io.jarnetes.node;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import java.time.Clock;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Grows a volume to the size that its claim requests now, in the same steps as CSI's external
 * resizer: the claim reports that it is being resized, the volume grows, the claim reports the new
 * size.
 */
final class VolumeExpansion {

    private static final String RESIZING = "Resizing";

    private final ApiClient client;
    private final EventRecorder events;
    private final Clock clock;

    VolumeExpansion(ApiClient client, EventRecorder events, Clock clock) {
        this.client = client;
        this.events = events;
        this.clock = clock;
    }

    static boolean isWanted(PersistentVolumeClaim claim) {
        return claim.bound() && claim.granted().compareTo(claim.requested()) < 0;
    }

    void expand(PersistentVolumeClaim claim, PersistentVolume volume) {
        String wanted = claim.requested().text();

        KubeObject marked = claim;
        if (!claim.conditionTrue(RESIZING)) {
            events.normal(claim, RESIZING, "External resizer is resizing volume " + volume.name());
            ObjectNode tree = claim.copy();
            ObjectNode status = tree.withObjectProperty("status");
            status.withObjectProperty("allocatedResources").put("storage", wanted);
            status.withObjectProperty("allocatedResourceStatuses")
                    .put("storage", "ControllerResizeInProgress");
            withoutResizing(status)
                    .add(
                            Json.of(
                                    "type",
                                    RESIZING,
                                    "status",
                                    "True",
                                    "lastTransitionTime",
                                    KubeObject.time(clock.instant())));
            marked = client.update(Resource.PERSISTENT_VOLUME_CLAIMS, tree, "status");
        }
        if (volume.size().compareTo(claim.requested()) < 0) {
            ObjectNode larger = volume.copy();
            larger.withObjectProperty("spec").withObjectProperty("capacity").put("storage", wanted);
            client.update(Resource.PERSISTENT_VOLUMES, larger);
        }
        ObjectNode tree = marked.copy();
        ObjectNode status = tree.withObjectProperty("status");
        status.withObjectProperty("capacity").put("storage", wanted);
        status.remove("allocatedResourceStatuses");
        if (withoutResizing(status).isEmpty()) {
            status.remove("conditions");
        }
        client.update(Resource.PERSISTENT_VOLUME_CLAIMS, tree, "status");
        events.normal(claim, "VolumeResizeSuccessful", "Resize volume succeeded");
    }

    /** Removes our condition from a status, and returns those that others have set. */
    private static ArrayNode withoutResizing(ObjectNode status) {
        return status.withArrayProperty("conditions")
                .removeIf(condition -> new Condition(condition).type().equals(RESIZING));
    }
}
