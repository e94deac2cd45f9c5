package io.jarnetes.controllermanager.volume;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.VolumeRules;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import io.jarnetes.kubemodel.objects.storage.StorageClass;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Binds claims to existing volumes, and asks provisioners for new ones. Binding has two halves:
 * first the volume names the claim, then the claim names the volume. After a crash in between, the
 * next reconcile completes it.
 */
public final class VolumeBinder implements Controller {

    private static final String ACCOUNT = "persistent-volume-binder";
    private static final String COMPONENT = "persistentvolume-controller";
    private static final String BETA_PROVISIONER = "volume.beta.kubernetes.io/storage-provisioner";

    private static final String PRE_RESIZE_CAPACITY =
            "volume.alpha.kubernetes.io/pre-resize-capacity";
    private static final String CURRENT_ATTRIBUTES = "currentVolumeAttributesClassName";
    private static final String BY_CLAIM = "claim";

    private final ApiClient client;
    private final EventRecorder events;
    private final Informer claims;
    private final Informer volumes;
    private final Informer classes;
    private final Consumers consumers;
    private final VolumePhases phases;
    private final Keyed claimLoop;
    private final Keyed volumeLoop;
    private final Duration period;
    private final boolean provisioning;

    private VolumeBinder(ControllerContext context) {
        this.period = context.settings().get(Tunable.CLAIM_PERIOD);
        this.provisioning = context.settings().get(Tunable.DYNAMIC_PROVISIONING);
        this.client = context.client(ACCOUNT);
        this.events = context.events(COMPONENT, ACCOUNT);
        this.claims = context.informer(Resource.PERSISTENT_VOLUME_CLAIMS);
        this.volumes = context.informer(Resource.PERSISTENT_VOLUMES);
        this.classes = context.informer(Resource.STORAGE_CLASSES);
        Informer pods = context.informer(Resource.PODS);
        this.consumers = new Consumers(pods);
        this.phases = new VolumePhases(client, events, volumes, claims);
        volumes.index(BY_CLAIM, volume -> List.of(new PersistentVolume(volume).claimKey()));
        // One worker, so that two claims can't take the same volume.
        this.claimLoop =
                new Keyed(context, "claims", 1, this::claim)
                        .watch(claims)
                        .watch(volumes, this::concerned)
                        .watch(classes, storageClass -> pending());

        this.volumeLoop =
                new Keyed(context, "volumes", 1, phases::reconcile)
                        .watch(volumes)
                        .watch(
                                claims,
                                claim -> List.of(new PersistentVolumeClaim(claim).volumeName()));
    }

    public static Controller start(ControllerContext context) {
        VolumeBinder binder = new VolumeBinder(context);
        binder.claimLoop.start();
        binder.volumeLoop.start();
        return binder;
    }

    /** The claims that name a volume, and those that may want it. */
    private List<String> concerned(KubeObject volume) {
        return Stream.concat(
                        claims.byIndex(VolumePhases.BY_VOLUME, volume.name()).stream()
                                .map(KubeObject::key),
                        pending().stream())
                .toList();
    }

    private List<String> pending() {
        return claims.list().stream()
                .filter(claim -> !new PersistentVolumeClaim(claim).bound())
                .map(KubeObject::key)
                .toList();
    }

    private void claim(String key) {
        // A volume may name a claim that doesn't name it.
        volumes.byIndex(BY_CLAIM, key).forEach(volume -> volumeLoop.add(volume.name()));
        PersistentVolumeClaim claim = claims.get(key).map(PersistentVolumeClaim::new).orElse(null);
        if (claim == null) {
            return;
        }
        String name = claim.volumeName();
        PersistentVolume volume = volumes.get(name).map(PersistentVolume::new).orElse(null);
        if (claim.annotated(VolumeRules.BIND_COMPLETED)) {
            keep(claim, volume);
        } else if (!name.isEmpty()) {
            bindTo(claim, volume);
        } else {
            find(claim);
        }
    }

    /** Looks for a volume for a claim that names none yet. */
    private void find(PersistentVolumeClaim claim) {
        StorageClass storageClass =
                classes.get(claim.className()).map(StorageClass::new).orElse(null);
        boolean late = storageClass != null && storageClass.waitsForConsumer();
        PersistentVolume volume =
                Matching.find(claim, PersistentVolume.all(volumes.list()), late).orElse(null);
        if (volume != null) {
            bind(claim, volume);
            return;
        }
        if (!claim.hasClass()) {
            StorageClass usual = StorageClass.usual(classes.list()).orElse(null);
            if (usual != null) {
                ObjectNode tree = claim.copy();
                tree.withObjectProperty("spec").put("storageClassName", usual.name());
                client.update(Resource.PERSISTENT_VOLUME_CLAIMS, tree);
                return;
            }
        }
        claimLoop.addAfter(claim.key(), period);
        String className = claim.className();
        if (late && !claim.annotated(VolumeRules.SELECTED_NODE)) {
            consumers.explain(claim, events);
        } else if (className.isEmpty()) {
            events.normal(
                    claim,
                    "FailedBinding",
                    "no persistent volumes available for this claim and no storage class is set");
        } else if (storageClass == null) {
            events.warning(
                    claim,
                    "ProvisioningFailed",
                    "storageclass.storage.k8s.io \"" + className + "\" not found");
        } else {
            provision(claim, storageClass.provisioner());
            return;
        }
        status(claim, "Pending", null);
    }

    /** Asks the provisioner for a volume by the annotation that it waits for. */
    private void provision(PersistentVolumeClaim claim, String plugin) {
        if (!provisioning) {
            return;
        }
        String provisioner = InTreePlugins.external(plugin).orElse(null);
        if (provisioner == null) {
            events.warning(claim, "ProvisioningFailed", InTreePlugins.unknown(plugin));
            return;
        }
        KubeObject asked = claim;
        if (!claim.annotation(VolumeRules.PROVISIONER).equals(provisioner)) {
            ObjectNode tree = claim.copy();
            tree.withObjectProperty("metadata")
                    .withObjectProperty("annotations")
                    .put(BETA_PROVISIONER, provisioner)
                    .put(VolumeRules.PROVISIONER, provisioner);
            asked = client.update(Resource.PERSISTENT_VOLUME_CLAIMS, tree);
        }
        events.normal(
                asked,
                "ExternalProvisioning",
                "Waiting for a volume to be created either by the external provisioner '"
                        + provisioner
                        + "' or manually by the system administrator. If volume creation is"
                        + " delayed, please verify that the provisioner is running and"
                        + " correctly registered.");
    }

    /** Binds a claim to the volume that the user named in it. */
    private void bindTo(PersistentVolumeClaim claim, @Nullable PersistentVolume volume) {
        if (volume == null) {
            claimLoop.addAfter(claim.key(), period);
            status(claim, "Pending", null);
        } else if (volume.isFor(claim)) {
            bind(claim, volume);
        } else if (volume.claimed()) {
            events.warning(
                    claim,
                    "FailedBinding",
                    "volume \"%s\" already bound to a different claim.".formatted(volume.name()));
            status(claim, "Pending", null);
        } else {
            String mismatch = mismatch(claim, volume);
            if (mismatch.isEmpty()) {
                bind(claim, volume);
                return;
            }
            events.warning(
                    claim,
                    "VolumeMismatch",
                    "Cannot bind to requested volume \"%s\": %s"
                            .formatted(volume.name(), mismatch));
            status(claim, "Pending", null);
        }
    }

    /** Why the volume that a claim names doesn't suit it; empty if it does. */
    private static String mismatch(PersistentVolumeClaim claim, PersistentVolume volume) {
        if (volume.deleting()) {
            return "the volume is marked for deletion \"%s\"".formatted(volume.name());
        }
        if (volume.size().compareTo(claim.requested()) < 0) {
            return "requested PV is too small";
        }
        if (!volume.className().equals(claim.className())) {
            return "storageClassName does not match";
        }
        if (!volume.volumeAttributesClassName().equals(claim.volumeAttributesClassName())) {
            return "volumeAttributesClassName does not match";
        }
        if (!volume.volumeMode().equals(claim.volumeMode())) {
            return "incompatible volumeMode";
        }
        return volume.offersModes(claim) ? "" : "incompatible accessMode";
    }

    /** Keeps a claim bound that was bound once, or marks it as lost with its volume. */
    private void keep(PersistentVolumeClaim claim, @Nullable PersistentVolume known) {
        PersistentVolume volume = known;
        if (!belongs(known, claim)
                && !claim.phase().equals("Lost")
                && !claim.volumeName().isEmpty()) {
            // The informer may not even have seen our own half of the binding yet.
            volume =
                    client.find(Resource.PERSISTENT_VOLUMES, "", claim.volumeName())
                            .map(PersistentVolume::new)
                            .orElse(null);
        }
        if (volume == null) {
            lost(
                    claim,
                    "ClaimLost",
                    claim.volumeName().isEmpty()
                            ? "Bound claim has lost reference to PersistentVolume. Data on the"
                                    + " volume is lost!"
                            : "Bound claim has lost its PersistentVolume. Data on the volume is"
                                    + " lost!");
        } else if (belongs(volume, claim)) {
            bind(claim, volume);
        } else {
            lost(
                    claim,
                    "ClaimMisbound",
                    "Two claims are bound to the same volume, this one is bound incorrectly");
        }
    }

    private static boolean belongs(@Nullable PersistentVolume volume, PersistentVolumeClaim claim) {
        return volume != null && (!volume.claimed() || volume.claimUid().equals(claim.uid()));
    }

    private void lost(PersistentVolumeClaim claim, String reason, String message) {
        if (!claim.phase().equals("Lost")) {
            status(claim, "Lost", null);
            events.warning(claim, reason, message);
        }
    }

    private void bind(PersistentVolumeClaim claim, PersistentVolume volume) {
        PersistentVolume reserved =
                VolumeRules.reserved(volume, claim)
                        .map(tree ->
                                new PersistentVolume(
                                        client.update(Resource.PERSISTENT_VOLUMES, tree)))
                        .orElse(volume);
        // Only this phase protects a volume from deletion, so it comes before the claim's.
        phases.phase(reserved, "Bound", "");
        PersistentVolumeClaim named = claim;
        boolean ours = !claim.volumeName().equals(volume.name());
        if (ours || !claim.annotated(VolumeRules.BIND_COMPLETED)) {
            ObjectNode tree = claim.copy();
            tree.withObjectProperty("spec").put("volumeName", volume.name());
            ObjectNode annotations =
                    tree.withObjectProperty("metadata").withObjectProperty("annotations");
            annotations.put(VolumeRules.BIND_COMPLETED, "yes");
            if (ours) {
                annotations.put(VolumeRules.BOUND_BY_CONTROLLER, "yes");
            }
            named =
                    new PersistentVolumeClaim(
                            client.update(Resource.PERSISTENT_VOLUME_CLAIMS, tree));
        }
        status(named, "Bound", reserved);
    }

    /**
     * @param volume the volume that the claim is bound to. Its capacity is copied only when the
     *     claim is bound, since whoever expands the volume later reports the new one
     */
    private void status(
            PersistentVolumeClaim claim, String phase, @Nullable PersistentVolume volume) {
        ObjectNode status = claim.copyOfStatus().put("phase", phase);
        if (volume == null) {
            status.remove(List.of("accessModes", "capacity", CURRENT_ATTRIBUTES));
        } else {
            status.set("accessModes", volume.accessModeTrees().deepCopy());
            if (!claim.bound()) {
                status.set("capacity", capacity(volume));
            }
            if (claim.phase().equals("Pending")) {
                Trees.putUnlessEmpty(
                        status, CURRENT_ATTRIBUTES, volume.volumeAttributesClassName());
            }
        }
        client.updateStatus(Resource.PERSISTENT_VOLUME_CLAIMS, claim, status);
    }

    /** A volume whose file system is still to be expanded offers only its former size. */
    private static JsonNode capacity(PersistentVolume volume) {
        Quantity former =
                Quantity.at(volume.tree(), "metadata", "annotations", PRE_RESIZE_CAPACITY);
        return former.value().signum() == 0
                ? volume.capacity().deepCopy()
                : Json.of("storage", former.text());
    }

    @Override
    public void close() {
        claimLoop.close();
        volumeLoop.close();
    }
}
