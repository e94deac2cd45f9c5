package io.jarnetes.controllermanager.protection;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.ListPage;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ReconcileLoop;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds a finalizer to objects (admission does so for new ones), and removes it when the object is
 * deleted and no longer in use.
 */
public final class Protection {

    private static final String BY_CLAIM = "claim";
    private static final String BY_CLASS = "volumeAttributesClass";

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

    /** Protects claims; a claim is in use while a pod on a node mounts it. */
    public static Controller claims(ControllerContext context) {
        ApiClient client = context.client("pvc-protection-controller");
        Informer claims = context.informer(Resource.PERSISTENT_VOLUME_CLAIMS);
        Informer pods = context.informer(Resource.PODS);
        pods.index(BY_CLAIM, pod -> new Pod(pod).claimKeys());
        // The informer may not have seen a pod yet, so only the server can say that there is none.
        Predicate<KubeObject> used =
                claim ->
                        anyUses(pods.byIndex(BY_CLAIM, claim.key()), claim)
                                || usedOnServer(client, claim);
        Protection protection =
                new Protection(client, claims, "kubernetes.io/pvc-protection", used);
        UnusedCondition unused = new UnusedCondition(client, context.clock(), context.log());
        ReconcileLoop.Reconciler<String> both =
                key -> {
                    protection.reconcile(key);
                    claims.get(key)
                            .ifPresent(claim -> unused.update(claim, pods.byIndex(BY_CLAIM, key)));
                };
        return new Keyed(context, "pvcprotection", 5, both)
                .watch(claims)
                .watch(pods, pod -> new Pod(pod).claimKeys())
                .start();
    }

    private static boolean usedOnServer(ApiClient client, KubeObject claim) {
        String path = Resource.PODS.path(claim.namespace());
        for (ListPage page : ListPage.all(client, path, "application/json")) {
            if (anyUses(page.items(), claim)) {
                return true;
            }
        }
        return false;
    }

    private static boolean anyUses(List<KubeObject> pods, KubeObject claim) {
        return pods.stream().anyMatch(pod -> uses(new Pod(pod), claim));
    }

    /**
     * A pod that has finished counts too, because its node may still have the volume mounted. The
     * claim of an ephemeral volume is free once its pod is shut down: a deletion in the foreground
     * keeps that pod until the claim is gone.
     */
    private static boolean uses(Pod pod, KubeObject claim) {
        boolean shutDown = pod.deleting() && Objects.equals(pod.deletionGracePeriodSeconds(), 0L);
        return pod.bound()
                && pod.volumes().stream()
                        .filter(volume -> volume.claimName(pod).equals(claim.name()))
                        .anyMatch(volume ->
                                !volume.ephemeral()
                                        || (!shutDown && claim.controlledBy(pod.uid())));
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
        volumes.index(BY_CLASS, Protection::classOfVolume);
        claims.index(BY_CLASS, Protection::classesOfClaim);
        Predicate<KubeObject> used =
                one ->
                        !volumes.byIndex(BY_CLASS, one.name()).isEmpty()
                                || !claims.byIndex(BY_CLASS, one.name()).isEmpty();
        Protection protection =
                new Protection(
                        context.client("volumeattributesclass-protection-controller"),
                        classes,
                        "kubernetes.io/vac-protection",
                        used);
        return new Keyed(context, "vacprotection", 5, protection::reconcile)
                .watch(classes)
                .watchBoth(volumes, Protection::classOfVolume)
                .watchBoth(claims, Protection::classesOfClaim)
                .start();
    }

    private static List<String> classOfVolume(KubeObject volume) {
        String name = new PersistentVolume(volume).volumeAttributesClassName();
        return name.isEmpty() ? List.of() : List.of(name);
    }

    private static List<String> classesOfClaim(KubeObject claim) {
        return new PersistentVolumeClaim(claim).volumeAttributesClassNames();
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
