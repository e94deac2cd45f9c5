package io.jarnetes.node;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.ServiceAccountClients;
import io.jarnetes.kubeclient.VolumeRules;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import io.jarnetes.kubemodel.objects.storage.StorageClass;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import tools.jackson.databind.node.ObjectNode;

/**
 * Folders on real workers. A short-lived Pod creates or deletes each, so a worker needs no agent of
 * ours. The kubelet could create them too, but then only root could write to them.
 */
final class WorkerFolders implements VolumeFolders {

    /** Keeps a volume that is deleted before its claim until its folder is gone. */
    private static final String FINALIZER = "jarnetes.io/local-path";

    private static final String VOLUME = "jarnetes.io/volume";
    private static final String IMAGE = "localhost/busybox:1";
    private static final String NAMESPACE = ServiceAccountClients.NAMESPACE;
    private static final String MOUNT = "/volumes";

    private final ApiClient client;
    private final boolean forCourses;

    /**
     * @param forCourses whether to use the names of Rancher's provisioner, which courses assume
     */
    WorkerFolders(ApiClient client, boolean forCourses) {
        this.client = client;
        this.forCourses = forCourses;
    }

    @Override
    public String provisioner() {
        return forCourses ? "rancher.io/local-path" : "jarnetes.io/local-path";
    }

    @Override
    public String className() {
        return forCourses ? "local-path" : VolumeSetup.DEFAULT_CLASS;
    }

    /** A student may have installed Rancher's provisioner too. */
    @Override
    public boolean owns(KubeObject volume) {
        return !forCourses || volume.finalizers().contains(FINALIZER);
    }

    @Override
    public String bindingMode() {
        return "WaitForFirstConsumer";
    }

    @Override
    public Optional<String> refusal(PersistentVolumeClaim claim, StorageClass storageClass) {
        if (!storageClass.waitsForConsumer()) {
            return Optional.of("a folder on a node needs volumeBindingMode " + bindingMode());
        }
        if (claim.volumeMode().equals("Block")) {
            return Optional.of("a folder can't have volumeMode Block");
        }
        if (!claim.volumeAttributesClassName().isEmpty()) {
            return Optional.of("a folder can't have a VolumeAttributesClass");
        }
        if (claim.present("spec", "dataSourceRef")) {
            return Optional.of("a folder can't be filled from a data source");
        }
        return Optional.empty();
    }

    @Override
    public boolean create(PersistentVolumeClaim claim) {
        return hasRun(
                creator(claim.key()),
                claim.annotation(VolumeRules.SELECTED_NODE),
                ClaimedVolume.name(claim),
                List.of("mkdir", "-p", "-m", "0777"));
    }

    /** Named after the claim's key, which is all that is known of a claim that is gone. */
    private static String creator(String claimKey) {
        return "create-volume-" + UUID.nameUUIDFromBytes(claimKey.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void forget(String claimKey) {
        deletePod(creator(claimKey));
    }

    @Override
    public void describe(PersistentVolumeClaim claim, ObjectNode volume) {
        ObjectNode metadata = volume.withObjectProperty("metadata");
        metadata.withArrayProperty("finalizers").add(FINALIZER);
        metadata.withObjectProperty("annotations")
                .put(VolumeRules.SELECTED_NODE, claim.annotation(VolumeRules.SELECTED_NODE));
        volume.withObjectProperty("spec")
                .set("local", Json.of("path", ClaimedVolume.DIRECTORY + ClaimedVolume.name(claim)));
    }

    @Override
    public boolean reclaim(PersistentVolume volume) {
        if (!volume.deleting()
                || volume.phase().equals("Bound")
                || !volume.finalizers().contains(FINALIZER)) {
            return true;
        }
        String pod = "delete-volume-" + volume.uid();
        String node = volume.annotation(VolumeRules.SELECTED_NODE);
        if (volume.reclaimPolicy().equals("Delete")
                && !VolumeProvisioner.hostName(client, node).isEmpty()
                && !hasRun(pod, node, volume.name(), List.of("rm", "-rf"))) {
            return false;
        }
        deletePod(pod);
        ObjectNode tree = volume.copy();
        List<String> others =
                volume.finalizers().stream().filter(name -> !name.equals(FINALIZER)).toList();
        tree.withObjectProperty("metadata").set("finalizers", Json.tree(others));
        client.update(Resource.PERSISTENT_VOLUMES, tree);
        return true;
    }

    /** Whether a Pod has run the command on the volume's folder; starts one if there is none. */
    private boolean hasRun(String name, String node, String volume, List<String> command) {
        KubeObject pod = client.find(Resource.PODS, NAMESPACE, name).orElse(null);
        if (pod == null) {
            ObjectNode metadata = Json.of("name", name, "annotations", Json.of(VOLUME, volume));
            client.create(
                    Resource.PODS,
                    NAMESPACE,
                    Json.of("metadata", metadata, "spec", podSpec(node, volume, command)));
            return false;
        }
        String phase = pod.text("status", "phase");
        if (phase.equals("Failed")
                || !pod.annotation(VOLUME).equals(volume)
                || !pod.text("spec", "nodeName").equals(node)) {
            deletePod(name);
            return false;
        }
        return phase.equals("Succeeded");
    }

    private static ObjectNode podSpec(String node, String volume, List<String> command) {
        ObjectNode container = Json.of("name", "folder", "image", IMAGE, "command", command);
        container.withArrayProperty("args").add(MOUNT + "/" + volume);
        container.withArrayProperty("volumeMounts").add(Json.of("name", "all", "mountPath", MOUNT));
        ObjectNode all = Json.of("path", ClaimedVolume.DIRECTORY, "type", "DirectoryOrCreate");
        ObjectNode spec = Json.of("nodeName", node, "restartPolicy", "OnFailure");
        spec.put("automountServiceAccountToken", false);
        spec.withArrayProperty("tolerations").add(Json.of("operator", "Exists"));
        spec.withArrayProperty("containers").add(container);
        spec.withArrayProperty("volumes").add(Json.of("name", "all", "hostPath", all));
        return spec;
    }

    private void deletePod(String name) {
        client.deleteIfThere(Resource.PODS.path(NAMESPACE, name), null);
    }
}
