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
import io.jarnetes.kubemodel.OwnerReference;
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
        this.loop =
                new Keyed(
                                context,
                                "ephemeral_volume",
                                Tunable.EPHEMERAL_VOLUME_SYNCS,
                                this::reconcile)
                        .watch(pods, EphemeralVolumes::keyIfEphemeral)
                        .watch(claims, EphemeralVolumes::owner);
    }

    public static Controller start(ControllerContext context) {
        EphemeralVolumes controller = new EphemeralVolumes(context);
        controller.loop.start();
        return controller;
    }

    private static List<String> keyIfEphemeral(KubeObject pod) {
        return new Pod(pod).volumes().stream().anyMatch(PodVolume::ephemeral)
                ? List.of(pod.key())
                : List.of();
    }

    /** The pod that owns the claim, so that a claim deleted under its pod is created again. */
    private static List<String> owner(KubeObject claim) {
        OwnerReference controller = claim.controller();
        return controller != null && controller.kind().equals("Pod")
                ? List.of(KubeObject.key(claim.namespace(), controller.name()))
                : List.of();
    }

    private void reconcile(String key) {
        Pod pod = pods.get(key).map(Pod::new).orElse(null);
        if (pod == null || pod.deleting()) {
            return;
        }
        for (PodVolume volume : pod.volumes()) {
            if (volume.ephemeral()) {
                make(pod, volume);
            }
        }
    }

    private void make(Pod pod, PodVolume volume) {
        String name = volume.claimName(pod);
        KubeObject there = claims.get(pod.namespace(), name).orElse(null);
        if (there != null && there.controlledBy(pod.uid())) {
            return;
        }
        try {
            if (there != null) {
                throw new IllegalStateException(
                        "PVC %s/%s was not created for pod %s/%s (pod is not owner)"
                                .formatted(pod.namespace(), name, pod.namespace(), pod.name()));
            }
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
        } catch (IllegalStateException e) {
            failed(pod, volume, String.valueOf(e.getMessage()));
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
