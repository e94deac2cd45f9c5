package io.jarnetes.controllermanager.protection;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import io.jarnetes.kubemodel.parts.PodVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds a finalizer to objects (admission does so for new ones), and removes it when the object is
 * deleted and no longer in use.
 */
public final class Protection {

    private static final String BY_CLAIM = "claim";

    private final ApiClient client;
    private final Informer objects;
    private final String finalizer;
    private final Predicate<KubeObject> inUse;

    private Protection(
            ApiClient client, Informer objects, String finalizer, Predicate<KubeObject> inUse) {
        this.client = client;
        this.objects = objects;
        this.finalizer = finalizer;
        this.inUse = inUse;
    }

    /** Protects claims; a claim is in use while an unfinished pod mounts it. */
    public static Controller claims(ControllerContext context) {
        Informer claims = context.informer(Resource.PERSISTENT_VOLUME_CLAIMS);
        Informer pods = context.informer(Resource.PODS);
        pods.index(BY_CLAIM, Protection::claimKeys);
        Predicate<KubeObject> used =
                claim ->
                        pods.byIndex(BY_CLAIM, claim.key()).stream()
                                .anyMatch(pod -> !new Pod(pod).finished());
        Protection protection =
                new Protection(
                        context.client("pvc-protection-controller"),
                        claims,
                        "kubernetes.io/pvc-protection",
                        used);
        return new Keyed(context, "pvcprotection", 5, protection::reconcile)
                .watch(claims)
                .watch(pods, Protection::claimKeys)
                .start();
    }

    private static List<String> claimKeys(KubeObject pod) {
        List<String> keys = new ArrayList<>();
        for (PodVolume volume : new Pod(pod).volumes()) {
            String name = volume.claimName();
            if (!name.isEmpty()) {
                keys.add(KubeObject.key(pod.namespace(), name));
            }
        }
        return keys;
    }

    /** Protects volumes; a volume is in use while it is bound. */
    public static Controller volumes(ControllerContext context) {
        Informer volumes = context.informer(Resource.PERSISTENT_VOLUMES);
        Protection protection =
                new Protection(
                        context.client("pv-protection-controller"),
                        volumes,
                        "kubernetes.io/pv-protection",
                        volume -> new PersistentVolume(volume).bound());
        return new Keyed(context, "pvprotection", 5, protection::reconcile).watch(volumes).start();
    }

    /** Protects VolumeAttributesClasses; a class is in use while a volume or claim names it. */
    public static Controller volumeClasses(ControllerContext context) {
        Informer classes = context.informer(Resource.VOLUME_ATTRIBUTES_CLASSES);
        Informer volumes = context.informer(Resource.PERSISTENT_VOLUMES);
        Informer claims = context.informer(Resource.PERSISTENT_VOLUME_CLAIMS);
        Predicate<KubeObject> used =
                one ->
                        PersistentVolume.all(volumes.list()).stream()
                                        .map(PersistentVolume::volumeAttributesClassName)
                                        .anyMatch(one.name()::equals)
                                || PersistentVolumeClaim.all(claims.list()).stream()
                                        .anyMatch(claim -> names(claim, one.name()));
        Protection protection =
                new Protection(
                        context.client("volumeattributesclass-protection-controller"),
                        classes,
                        "kubernetes.io/vac-protection",
                        used);
        return new Keyed(context, "vacprotection", 5, protection::reconcile)
                .watch(classes)
                .watch(
                        volumes,
                        volume -> List.of(new PersistentVolume(volume).volumeAttributesClassName()))
                .watch(
                        claims,
                        claim ->
                                List.of(
                                        new PersistentVolumeClaim(claim)
                                                .volumeAttributesClassName()))
                .start();
    }

    private static boolean names(PersistentVolumeClaim claim, String volumeClass) {
        return claim.volumeAttributesClassName().equals(volumeClass)
                || claim.currentVolumeAttributesClassName().equals(volumeClass);
    }

    private void reconcile(String key) {
        KubeObject object = objects.get(key).orElse(null);
        if (object == null) {
            return;
        }
        boolean has = object.finalizers().contains(finalizer);
        if (object.deleting() && has && !inUse.test(object)) {
            write(object, false);
        } else if (!object.deleting() && !has) {
            write(object, true);
        }
    }

    private void write(KubeObject object, boolean wanted) {
        List<String> finalizers = new ArrayList<>(object.finalizers());
        finalizers.remove(finalizer);
        if (wanted) {
            finalizers.add(finalizer);
        }
        ObjectNode tree = object.copy();
        ObjectNode metadata = tree.withObjectProperty("metadata");
        if (finalizers.isEmpty()) {
            metadata.remove("finalizers");
        } else {
            metadata.set("finalizers", Json.tree(finalizers));
        }
        client.update(objects.resource(), tree);
    }
}
