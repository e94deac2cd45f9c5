package io.jarnetes.scheduler;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.Tasks;
import io.jarnetes.kubeclient.VolumeRules;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import io.jarnetes.scheduler.plugins.VolumeBinding;
import java.io.IOException;
import java.time.Duration;

/**
 * Requests the binding of a pod's claims once its node is chosen; the volume controllers do the
 * rest.
 */
final class VolumeBinder {

    private static final long FIRST_POLL_MILLIS = 20;
    private static final long LAST_POLL_MILLIS = 1000;

    private final ApiClient client;
    private final Tasks bindings;

    VolumeBinder(ApiClient client, Tasks bindings) {
        this.client = client;
        this.bindings = bindings;
    }

    /**
     * Reserves the chosen volume for the claim, or requests a new one for the node.
     *
     * @throws ApiException if somebody else has taken the volume meanwhile
     */
    void choose(VolumeBinding.Choice choice, String node) {
        PersistentVolume volume = choice.volume();
        if (volume != null) {
            VolumeRules.reserve(client, volume, choice.claim());
            return;
        }
        client.patch(
                Resource.PERSISTENT_VOLUME_CLAIMS.path(choice.claim()),
                ApiClient.Patch.MERGE,
                Json.of(
                        "metadata",
                        Json.of("annotations", Json.of(VolumeRules.SELECTED_NODE, node))));
    }

    /**
     * Waits until the claim is bound.
     *
     * @throws ApiException when it takes longer than {@code longest}
     */
    void await(KubeObject claim, Duration longest) {
        long end = System.nanoTime() + longest.toNanos();
        long poll = FIRST_POLL_MILLIS;
        String path = Resource.PERSISTENT_VOLUME_CLAIMS.path(claim);
        while (System.nanoTime() - end < 0) {
            if (new PersistentVolumeClaim(KubeObject.of(client.get(path))).bound()) {
                return;
            }
            bindings.backOff(Duration.ofMillis(poll));
            poll = Math.min(poll * 2, LAST_POLL_MILLIS);
        }
        throw ApiException.unreachable(
                "binding volumes", new IOException("timed out waiting for the condition"));
    }
}
