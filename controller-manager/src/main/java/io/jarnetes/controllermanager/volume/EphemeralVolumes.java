package io.jarnetes.controllermanager.volume;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.PodVolume;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates the claims of pods with ephemeral volumes. The pod owns them, so they are deleted with
 * it.
 */
public final class EphemeralVolumes implements Controller {

    private static final String ACCOUNT = "ephemeral-volume-controller";
    private static final String COMPONENT = "ephemeral_volume";

    private static final String BY_CLAIM = "ephemeralClaim";

    private final ApiClient client;
    private final EventRecorder events;
    private final Informer pods;
    private final Informer claims;
    private final Keyed loop;

    private EphemeralVolumes(ControllerContext context) {
        this.client = context.client(ACCOUNT);
        this.events = context.events(COMPONENT, ACCOUNT);
        this.pods = context.informer(Resource.PODS);
        this.claims = context.informer(Resource.PERSISTENT_VOLUME_CLAIMS);
        pods.index(BY_CLAIM, EphemeralVolumes::claimKeys);
        this.loop =
                new Keyed(
                                context,
                                "ephemeral_volume",
                                Tunable.EPHEMERAL_VOLUME_SYNCS,
                                this::reconcile)
                        .watch(pods, EphemeralVolumes::claimKeys)
                        .watch(claims);
    }

    public static Controller start(ControllerContext context) {
        EphemeralVolumes controller = new EphemeralVolumes(context);
        controller.loop.start();
        return controller;
    }

    private static List<String> claimKeys(KubeObject pod) {
        return new Pod(pod)
                .volumes().stream()
                        .filter(PodVolume::ephemeral)
                        .map(volume -> claimKey(pod, volume))
                        .toList();
    }

    private static String claimKey(KubeObject pod, PodVolume volume) {
        return KubeObject.key(pod.namespace(), volume.claimName(pod));
    }

    /** The key is the claim's, so that its pod is found whoever owns a claim of that name now. */
    private void reconcile(String key) {
        for (Pod pod : Pod.all(pods.byIndex(BY_CLAIM, key))) {
            for (PodVolume volume : pod.volumes()) {
                if (!pod.deleting() && volume.ephemeral() && claimKey(pod, volume).equals(key)) {
                    make(pod, volume);
                }
            }
        }
    }

    private void make(Pod pod, PodVolume volume) {
        String name = volume.claimName(pod);
        KubeObject there = claims.get(pod.namespace(), name).orElse(null);
        if (there != null) {
            if (!there.controlledBy(pod.uid())) {
                failed(
                        pod,
                        volume,
                        "PVC %s was not created for pod %s (pod is not owner)"
                                .formatted(there.key(), pod.key()));
            }
            return;
        }
        try {
            client.create(
                    Resource.PERSISTENT_VOLUME_CLAIMS,
                    pod.namespace(),
                    claim(pod, name, volume.claimTemplate()));
        } catch (ApiException e) {
            if (e.alreadyExists() || e.namespaceTerminating()) {
                return;
            }
            failed(pod, volume, "create PVC " + name + ": " + e.getMessage());
            throw e;
        }
    }

    private void failed(Pod pod, PodVolume volume, String why) {
        events.warning(pod, "FailedBinding", "ephemeral volume " + volume.name() + ": " + why);
    }

    private static ObjectNode claim(Pod pod, String name, JsonNode template) {
        ObjectNode metadata = Json.of("name", name, "namespace", pod.namespace());
        for (String field : List.of("annotations", "labels")) {
            JsonNode given = Trees.at(template, "metadata", field);
            if (!given.isEmpty()) {
                metadata.set(field, given.deepCopy());
            }
        }
        metadata.withArrayProperty("ownerReferences")
                .add(Resource.PODS.controllerReference(pod).tree());
        return Json.of("metadata", metadata, "spec", template.path("spec").deepCopy());
    }

    @Override
    public void close() {
        loop.close();
    }
}
