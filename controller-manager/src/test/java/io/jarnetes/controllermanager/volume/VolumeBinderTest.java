package io.jarnetes.controllermanager.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class VolumeBinderTest {

    @AutoClose private final World world = new World();

    private void volume(String name, String size, String more) {
        world.put(
                Resource.PERSISTENT_VOLUMES,
                ("{metadata: {name: %s}, spec: {capacity: {storage: %s}, accessModes:"
                                + " [ReadWriteOnce]%s}, status: {phase: Available}}")
                        .formatted(name, size, more));
    }

    private void claim(String name, String size, String more) {
        world.put(
                Resource.PERSISTENT_VOLUME_CLAIMS,
                ("{metadata: {namespace: ns, name: %s}, spec: {resources: {requests: {storage:"
                                + " %s}}, accessModes: [ReadWriteOnce]%s}}")
                        .formatted(name, size, more));
    }

    private KubeObject claim(String name) {
        return world.get(Resource.PERSISTENT_VOLUME_CLAIMS, name);
    }

    private String phase(String volume) {
        return world.get(Resource.PERSISTENT_VOLUMES, volume).text("status", "phase");
    }

    @Test
    void aClaimGetsTheSmallestVolumeThatIsLargeEnough() {
        volume("small", "1Gi", "");
        volume("large", "9Gi", "");
        volume("right", "3Gi", "");
        volume("other", "2Gi", ", storageClassName: fast");
        claim("c", "2Gi", "");
        world.start(VolumeBinder::start);
        world.until("bound", () -> claim("c").text("status", "phase").equals("Bound"));
        assertThat(claim("c").text("spec", "volumeName")).isEqualTo("right");
        assertThat(claim("c").text("status", "capacity", "storage")).isEqualTo("3Gi");
        assertThat(claim("c").annotation("pv.kubernetes.io/bind-completed")).isEqualTo("yes");
        world.until("the volume to be bound", () -> phase("right").equals("Bound"));
        world.until("the other volumes to be available", () -> phase("large").equals("Available"));
        world.delete(Resource.PERSISTENT_VOLUME_CLAIMS, "c");
        world.until("released", () -> phase("right").equals("Released"));
        claim("d", "2Gi", "");
        world.until(
                "the second claim", () -> claim("d").text("spec", "volumeName").equals("large"));
    }

    @Test
    void aReservedVolumeIsBoundOnlyToItsClaim() {
        volume("mine", "1Gi", ", claimRef: {namespace: ns, name: late}");
        claim("early", "1Gi", "");
        world.start(VolumeBinder::start);
        world.until(
                "the event",
                () ->
                        world.events()
                                .contains(
                                        "FailedBinding: no persistent volumes available for this"
                                                + " claim and no storage class is set"));
        claim("late", "1Gi", "");
        world.until("bound", () -> claim("late").text("status", "phase").equals("Bound"));
        assertThat(claim("early").text("spec", "volumeName")).isEmpty();
    }

    @Test
    void waitForFirstConsumerIsRespected() {
        world.put(
                Resource.STORAGE_CLASSES,
                "{metadata: {name: late}, provisioner: example.com/none, volumeBindingMode:"
                        + " WaitForFirstConsumer}");
        volume("v", "1Gi", ", storageClassName: late");
        claim("c", "1Gi", ", storageClassName: late");
        world.start(VolumeBinder::start);
        world.until(
                "the event",
                () ->
                        world.events()
                                .contains(
                                        "WaitForFirstConsumer: waiting for first consumer to be"
                                                + " created before binding"));
        assertThat(claim("c").text("spec", "volumeName")).isEmpty();
        world.until("the volume to be available", () -> phase("v").equals("Available"));
        // Acts as the scheduler, which has found a node that can reach the volume.
        world.edit(
                Resource.PERSISTENT_VOLUMES, "v", "{spec: {claimRef: {namespace: ns, name: c}}}");
        world.until("bound", () -> claim("c").text("status", "phase").equals("Bound"));
    }

    private void claimOfClass(String provisioner, String mode, String told) {
        world.put(
                Resource.STORAGE_CLASSES,
                "{metadata: {name: k}, provisioner: %s, volumeBindingMode: %s}"
                        .formatted(provisioner, mode));
        claim("c", "1Gi", ", storageClassName: k");
        world.start(VolumeBinder::start);
        world.until("the event", () -> world.events().contains(told));
    }

    @Test
    void theEventNamesThePodsThatAreWaitedFor() {
        for (String name : List.of("p", "q")) {
            world.put(
                    Resource.PODS,
                    ("{metadata: {namespace: ns, name: %s}, spec: {volumes: [{name: v,"
                                    + " persistentVolumeClaim: {claimName: c}}]}}")
                            .formatted(name));
        }
        world.put(
                Resource.PODS,
                "{metadata: {namespace: ns, name: placed}, spec: {nodeName: n, volumes: [{name: v,"
                        + " persistentVolumeClaim: {claimName: c}}]}}");
        world.put(
                Resource.PODS,
                "{metadata: {namespace: ns, name: failed}, spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: c}}]}, status: {phase: Failed}}");
        claimOfClass(
                "example.com/x",
                "WaitForFirstConsumer",
                "WaitForPodScheduled: waiting for pods p,q to be scheduled");
    }

    @Test
    void anEphemeralVolumeWaitsForItsPod() {
        world.put(
                Resource.PODS,
                "{metadata: {namespace: ns, name: p}, spec: {volumes: [{name: v, ephemeral:"
                        + " {}}]}}");
        world.put(
                Resource.STORAGE_CLASSES,
                "{metadata: {name: k}, provisioner: x/y, volumeBindingMode: WaitForFirstConsumer}");
        claim("p-v", "1Gi", ", storageClassName: k");
        world.start(VolumeBinder::start);
        world.until(
                "the event",
                () ->
                        world.events()
                                .contains(
                                        "WaitForPodScheduled: waiting for pod p to be scheduled"));
    }

    @Test
    void theEventNamesTheProvisioner() {
        claimOfClass(
                "example.com/x",
                "Immediate",
                "ExternalProvisioning: Waiting for a volume to be created either by the external"
                        + " provisioner 'example.com/x' or manually by the system administrator. If"
                        + " volume creation is delayed, please verify that the provisioner is"
                        + " running and correctly registered.");
    }

    @Test
    void theNoProvisionerClassGetsUpstreamsEvent() {
        claimOfClass(
                "kubernetes.io/no-provisioner",
                "Immediate",
                "ProvisioningFailed: no volume plugin matched name: kubernetes.io/no-provisioner");
    }

    @Test
    void aClaimWithADeletedVolumeIsLost() {
        volume("v", "1Gi", "");
        claim("c", "1Gi", "");
        world.start(VolumeBinder::start);
        world.until("bound", () -> claim("c").text("status", "phase").equals("Bound"));
        world.delete(Resource.PERSISTENT_VOLUMES, "v");
        world.until(
                "the claim to be lost", () -> claim("c").text("status", "phase").equals("Lost"));
        world.until(
                "the event",
                () ->
                        world.events()
                                .contains(
                                        "ClaimLost: Bound claim has lost its PersistentVolume."
                                                + " Data on the volume is lost!"));
    }

    @Test
    void noTwoClaimsShareAVolume() {
        for (int i = 0; i < 10; i++) {
            volume("v" + i, "1Gi", "");
            claim("c" + i, "1Gi", "");
        }
        world.start(VolumeBinder::start);
        world.until(
                "all claims to be bound",
                () ->
                        world.store().list(Resource.PERSISTENT_VOLUME_CLAIMS, "ns").stream()
                                .allMatch(claim -> claim.text("status", "phase").equals("Bound")));
        List<String> taken =
                world.store().list(Resource.PERSISTENT_VOLUME_CLAIMS, "ns").stream()
                        .map(claim -> claim.text("spec", "volumeName"))
                        .toList();
        assertThat(taken).doesNotHaveDuplicates().hasSize(10);
    }

    @Test
    void theDeprecatedClassAnnotationCounts() {
        volume("v", "1Gi", ", storageClassName: fast");
        world.put(
                Resource.PERSISTENT_VOLUME_CLAIMS,
                "{metadata: {namespace: ns, name: c, annotations:"
                        + " {volume.beta.kubernetes.io/storage-class: fast}}, spec: {resources:"
                        + " {requests: {storage: 1Gi}}, accessModes: [ReadWriteOnce]}}");
        world.start(VolumeBinder::start);
        world.until("bound", () -> claim("c").text("spec", "volumeName").equals("v"));
    }

    @Test
    void aDefaultClassCreatedLaterAppliesToWaitingClaims() {
        claim("c", "1Gi", "");
        claim("none", "1Gi", ", storageClassName: ''");
        world.start(VolumeBinder::start);
        world.until("the event", () -> world.events().size() >= 2);
        world.put(
                Resource.STORAGE_CLASSES,
                "{metadata: {name: standard, annotations:"
                        + " {storageclass.kubernetes.io/is-default-class: 'true'}}, provisioner:"
                        + " example.com/x}");
        world.until("the provisioner annotation", () -> !provisioner("c").isEmpty());
        assertThat(claim("c").text("spec", "storageClassName")).isEqualTo("standard");
        assertThat(provisioner("c")).isEqualTo("example.com/x");
        assertThat(claim("none").text("spec", "storageClassName")).isEmpty();
    }

    private String provisioner(String claim) {
        return claim(claim).annotation("volume.kubernetes.io/storage-provisioner");
    }

    /** Behaves like upstream's built-in plugins, except that no files are deleted. */
    @Test
    void releasedVolumesOfBuiltInPluginsAreDeletedOrFail() {
        String gone = ", claimRef: {namespace: ns, name: gone, uid: gone}";
        String delete = gone + ", persistentVolumeReclaimPolicy: Delete";
        volume("tmp", "1Gi", delete + ", hostPath: {path: /tmp/x}");
        volume("data", "1Gi", delete + ", hostPath: {path: /data}");
        volume("csi", "1Gi", delete + ", csi: {driver: example.com/x, volumeHandle: x}");
        volume("kept", "1Gi", gone + ", persistentVolumeReclaimPolicy: Retain");
        world.start(VolumeBinder::start);
        world.until("deleted", () -> world.gone(Resource.PERSISTENT_VOLUMES, "tmp"));
        world.until("failed", () -> phase("data").equals("Failed"));
        world.until("left", () -> phase("csi").equals("Released"));
        world.until("the retained volume to stay released", () -> phase("kept").equals("Released"));
        world.until(
                "the event",
                () ->
                        world.events()
                                .contains(
                                        "VolumeFailedDelete: host_path deleter only supports"
                                                + " /tmp/.+ but received provided /data"));
    }

    @Test
    void aVolumeRequestedByNameMustFit() {
        volume("v", "1Gi", "");
        claim("c", "5Gi", ", volumeName: v");
        world.start(VolumeBinder::start);
        world.until(
                "the event",
                () ->
                        world.events()
                                .contains(
                                        "VolumeMismatch: Cannot bind to requested volume \"v\":"
                                                + " requested PV is too small"));
        assertThat(phase("v")).isEqualTo("Available");
    }

    @Test
    void aFormerInTreePluginIsServedByItsDriver() {
        claimOfClass(
                "kubernetes.io/aws-ebs",
                "Immediate",
                "ExternalProvisioning: Waiting for a volume to be created either by the external provisioner 'ebs.csi.aws.com' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.");
        assertThat(provisioner("c")).isEqualTo("ebs.csi.aws.com");
    }
}
