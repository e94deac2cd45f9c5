package io.jarnetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.FakeCluster;
import io.jarnetes.kubeclient.FakeStore;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** The provisioner with a fake apiserver; the test acts as the volume binder. */
class VolumeProvisionerTest {

    @AutoClose
    private final FakeCluster cluster =
            new FakeCluster(
                    1,
                    List.of(
                            Resource.STORAGE_CLASSES,
                            Resource.PERSISTENT_VOLUMES,
                            Resource.PERSISTENT_VOLUME_CLAIMS,
                            Resource.CLUSTER_ROLE_BINDINGS,
                            Resource.NODES));

    private final FakeStore store = cluster.store();

    @AutoClose private VolumeProvisioner provisioner;

    @BeforeEach
    void create() throws IOException {
        provisioner = provisioner();
    }

    private VolumeProvisioner provisioner() throws IOException {
        return new VolumeProvisioner(
                cluster.server().config(), "v1", cluster.time(), Log.none(), cluster.supervisor());
    }

    private KubeObject put(Resource resource, String yaml) {
        return store.put(resource, KubeObject.of(TestObjects.yaml(yaml)));
    }

    private KubeObject claim(String name, String storageClass, String annotations) {
        return put(
                Resource.PERSISTENT_VOLUME_CLAIMS,
                ("{metadata: {namespace: ns, name: %s, uid: uid-%s, annotations:"
                                + " {volume.kubernetes.io/storage-provisioner:"
                                + " jarnetes.io/simulated%s}}, spec: {storageClassName: %s,"
                                + " accessModes: [ReadWriteOnce], resources: {requests: {storage:"
                                + " 2Gi}}}, status: {phase: Pending}}")
                        .formatted(name, name, annotations, storageClass));
    }

    private boolean has(String volume) {
        return store.find(Resource.PERSISTENT_VOLUMES, "", volume).isPresent();
    }

    private KubeObject volume(String name) {
        cluster.until(name, () -> has(name));
        return store.get(Resource.PERSISTENT_VOLUMES, "", name);
    }

    private void start() {
        provisioner.start();
        cluster.until(
                "the setup of volumes",
                () ->
                        store.find(Resource.CLUSTER_ROLE_BINDINGS, "", VolumeSetup.ACCOUNT)
                                .isPresent());
    }

    @Test
    void aNewClusterHasADefaultStorageClass() {
        start();
        KubeObject standard = store.get(Resource.STORAGE_CLASSES, "", "standard");
        assertThat(standard.annotation("storageclass.kubernetes.io/is-default-class"))
                .isEqualTo("true");
        assertThat(standard.text("volumeBindingMode")).isEqualTo("Immediate");
        claim("c", "standard", "");
        KubeObject volume = volume("pvc-uid-c");
        assertThat(volume.text("spec", "claimRef", "name")).isEqualTo("c");
        assertThat(volume.text("spec", "claimRef", "uid")).isEqualTo("uid-c");
        assertThat(volume.text("spec", "capacity", "storage")).isEqualTo("2Gi");
        assertThat(volume.text("spec", "persistentVolumeReclaimPolicy")).isEqualTo("Delete");
        assertThat(volume.text("spec", "storageClassName")).isEqualTo("standard");
        assertThat(volume.annotation("pv.kubernetes.io/provisioned-by"))
                .isEqualTo("jarnetes.io/simulated");
        assertThat(volume.present("spec", "nodeAffinity")).isFalse();
    }

    private void claimFrom(String name, String source, String more) {
        store.put(
                Resource.PERSISTENT_VOLUME_CLAIMS,
                TestObjects.merged(
                        claim(name, "standard", ""),
                        TestObjects.yaml(
                                "{spec: {dataSourceRef: {%s}, %s}}".formatted(source, more))));
    }

    private List<String> failures() {
        cluster.settle();
        return store.list(Resource.EVENTS, "ns").stream()
                .filter(event -> event.text("reason").equals("ProvisioningFailed"))
                .map(event -> event.text("involvedObject", "name") + ": " + event.text("message"))
                .toList();
    }

    @Test
    void onlyAFittingCloneOfABoundClaimIsServedFromItsSource() {
        String original = "kind: PersistentVolumeClaim, name: c";
        claimFrom(
                "restored", "apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: c", "");
        claimFrom("filled", "apiGroup: example.com, " + original, "");
        claimFrom("clone", original, "");
        claimFrom("small", original, "resources: {requests: {storage: 1Gi}}");
        claimFrom("block", original, "volumeMode: Block");
        start();
        cluster.until("five refusals", () -> failures().size() >= 5);
        assertThat(failures()).anyMatch(text -> text.matches("clone: .*doesn't exist.*"));
        assertThat(store.list(Resource.PERSISTENT_VOLUMES, "")).isEmpty();

        KubeObject claim = claim("c", "standard", "");
        volume("pvc-uid-c");
        store.put(
                Resource.PERSISTENT_VOLUME_CLAIMS,
                TestObjects.with(
                        claim,
                        "{'spec': {'volumeName': 'pvc-uid-c'}, 'status': {'phase': 'Bound'}}"));
        volume("pvc-uid-clone");
        assertThat(failures())
                .anyMatch(text -> text.matches("small: .*at least the 2Gi.*"))
                .anyMatch(text -> text.matches("block: .*volumeMode Filesystem.*"));
        assertThat(store.list(Resource.PERSISTENT_VOLUMES, "")).hasSize(2);
    }

    private void freeVolume(String name, String spec) {
        KubeObject usual =
                KubeObject.of(
                        TestObjects.yaml(
                                "{metadata: {name: %s}, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 3Gi}}}"
                                        .formatted(name)));
        store.put(
                Resource.PERSISTENT_VOLUMES,
                TestObjects.merged(usual, TestObjects.yaml("{spec: {%s}}".formatted(spec))));
    }

    /** Each as its claim and the volume that it names. */
    private List<String> bypassEvents() {
        cluster.settle();
        return store.list(Resource.EVENTS, "ns").stream()
                .filter(event -> event.text("reason").equals("VolumeNotUsed"))
                .map(event ->
                        event.text("involvedObject", "name")
                                + " "
                                + event.text("message").split(" ")[1])
                .distinct()
                .toList();
    }

    @Test
    void aClaimOfTheDefaultClassNamesTheFreeVolumeThatFits() {
        start();
        freeVolume("mine", "");
        cluster.settle();
        claim("c", "standard", "");
        put(
                Resource.STORAGE_CLASSES,
                "{metadata: {name: fast}, provisioner: jarnetes.io/simulated}");
        claim("other", "fast", "");
        put(
                Resource.PERSISTENT_VOLUME_CLAIMS,
                "{metadata: {namespace: ns, name: chosen, uid: u, annotations: {volume.kubernetes.io/storage-provisioner: jarnetes.io/simulated}, managedFields: [{manager: kubectl, fieldsV1: {'f:spec': {'f:storageClassName': {}}}}]}, spec: {storageClassName: standard}}");
        assertThat(bypassEvents()).containsExactly("c mine");
    }

    @Test
    void aVolumeThatComesAfterItsClaimIsNamedIfItFits() {
        start();
        KubeObject claim = claim("c", "standard", "");
        volume("pvc-uid-c");
        store.put(
                Resource.PERSISTENT_VOLUME_CLAIMS,
                TestObjects.with(
                        claim,
                        "{'spec': {'volumeName': 'pvc-uid-c'}, 'status': {'phase': 'Bound'}}"));
        freeVolume("small", "capacity: {storage: 1Gi}");
        freeVolume("shared", "accessModes: [ReadOnlyMany]");
        freeVolume("classed", "storageClassName: manual");
        freeVolume("taken", "claimRef: {namespace: ns, name: x}");
        assertThat(bypassEvents()).isEmpty();
        freeVolume("mine", "");
        assertThat(bypassEvents()).containsExactly("c mine");
    }

    @Test
    void aRestartDoesNotRecreateADeletedClass() throws IOException {
        start();
        store.delete(Resource.STORAGE_CLASSES, "", "standard", Trees.object());
        provisioner.close();
        provisioner = provisioner();

        provisioner.start();
        cluster.settle();
        assertThat(store.list(Resource.STORAGE_CLASSES, "")).isEmpty();
    }

    @Test
    void anExistingClusterGetsNoDefaultClass() {
        put(Resource.STORAGE_CLASSES, "{metadata: {name: mine}, provisioner: example.com/x}");
        start();
        assertThat(store.list(Resource.STORAGE_CLASSES, "")).hasSize(1);
    }

    @Test
    void aVolumeForAFirstConsumerIsBoundToItsNode() {
        put(Resource.NODES, "{metadata: {name: node-1, labels: {kubernetes.io/hostname: host-1}}}");
        put(
                Resource.STORAGE_CLASSES,
                "{metadata: {name: late}, provisioner: jarnetes.io/simulated, reclaimPolicy:"
                        + " Retain, volumeBindingMode: WaitForFirstConsumer}");
        start();
        claim("waits", "late", "");
        claim("c", "late", ", volume.kubernetes.io/selected-node: node-1");
        KubeObject volume = volume("pvc-uid-c");
        assertThat(volume.at("spec", "nodeAffinity", "required", "nodeSelectorTerms").toString())
                .isEqualTo(
                        "[{\"matchExpressions\":[{\"key\":\"kubernetes.io/hostname\",\"operator\":"
                                + "\"In\",\"values\":[\"host-1\"]}]}]");
        assertThat(volume.text("spec", "persistentVolumeReclaimPolicy")).isEqualTo("Retain");
        assertThat(has("pvc-uid-waits")).isFalse();
    }

    @Test
    void aClaimForADeletedNodeIsRescheduled() {
        put(
                Resource.STORAGE_CLASSES,
                "{metadata: {name: late}, provisioner: jarnetes.io/simulated, volumeBindingMode:"
                        + " WaitForFirstConsumer}");
        start();
        claim("c", "late", ", volume.kubernetes.io/selected-node: gone");
        cluster.until(
                "the selected node to be removed",
                () ->
                        store.get(Resource.PERSISTENT_VOLUME_CLAIMS, "ns", "c")
                                .annotation("volume.kubernetes.io/selected-node")
                                .isEmpty());
        assertThat(has("pvc-uid-c")).isFalse();
    }

    private void released(String name, String policy, String provisioner) {
        put(
                Resource.PERSISTENT_VOLUMES,
                ("{metadata: {name: %s, annotations: {pv.kubernetes.io/provisioned-by: %s}}, spec:"
                                + " {persistentVolumeReclaimPolicy: %s}, status: {phase:"
                                + " Released}}")
                        .formatted(name, provisioner, policy));
    }

    @Test
    void releasedVolumesFollowTheirReclaimPolicy() {
        released("kept", "Retain", "jarnetes.io/simulated");
        released("foreign", "Delete", "example.com/x");
        released("deleted", "Delete", "jarnetes.io/simulated");
        start();
        cluster.until("the volume to be deleted", () -> !has("deleted"));
        assertThat(has("kept") && has("foreign")).isTrue();
    }

    /** Claims and volumes have separate watches, so their changes arrive in any order. */
    @Test
    void aBoundClaimIsExpandedEvenIfItsVolumeIsSeenLater() {
        start();
        put(
                Resource.PERSISTENT_VOLUME_CLAIMS,
                "{metadata: {namespace: ns, name: c, uid: uid-c}, spec: {storageClassName: standard,"
                        + " volumeName: v, resources: {requests: {storage: 5Gi}}}, status: {phase:"
                        + " Bound, capacity: {storage: 2Gi}, conditions: [{type: Other, status: 'True'}]}}");
        cluster.settle();
        put(
                Resource.PERSISTENT_VOLUMES,
                "{metadata: {name: v, annotations: {pv.kubernetes.io/provisioned-by:"
                        + " jarnetes.io/simulated}}, spec: {capacity: {storage: 2Gi}, claimRef:"
                        + " {namespace: ns, name: c, uid: uid-c}}, status: {phase: Bound}}");
        cluster.until(
                "the claim to be expanded",
                () ->
                        store.get(Resource.PERSISTENT_VOLUME_CLAIMS, "ns", "c")
                                .text("status", "capacity", "storage")
                                .equals("5Gi"));
        assertThat(store.get(Resource.PERSISTENT_VOLUME_CLAIMS, "ns", "c").conditions())
                .extracting(Condition::type)
                .containsExactly("Other");
    }

    @Test
    void aBoundClaimIsExpandedWithItsVolume() {
        start();
        KubeObject claim = claim("c", "standard", "");
        KubeObject volume = volume("pvc-uid-c");
        ObjectNode bound = claim.copy();
        ObjectNode spec = bound.withObjectProperty("spec");
        spec.put("volumeName", volume.name());
        spec.set("resources", Json.of("requests", Json.of("storage", "5Gi")));
        bound.set("status", Json.of("phase", "Bound", "capacity", Json.of("storage", "2Gi")));
        store.put(Resource.PERSISTENT_VOLUME_CLAIMS, KubeObject.of(bound));
        cluster.until(
                "the claim to be expanded",
                () ->
                        store.get(Resource.PERSISTENT_VOLUME_CLAIMS, "ns", claim.name())
                                .text("status", "capacity", "storage")
                                .equals("5Gi"));
        KubeObject grown = store.get(Resource.PERSISTENT_VOLUME_CLAIMS, "ns", "c");
        assertThat(grown.condition("Resizing").exists()).isFalse();
        assertThat(
                        store.get(Resource.PERSISTENT_VOLUMES, "", volume.name())
                                .text("spec", "capacity", "storage"))
                .isEqualTo("5Gi");
    }

    @Test
    void aClaimThatIsSeenBeforeItsClassGetsAVolumeInTheAllowedTopology() {
        start();
        claim("c", "zonal", "");
        cluster.settle();

        put(
                Resource.STORAGE_CLASSES,
                "{metadata: {name: zonal}, provisioner: jarnetes.io/simulated, allowedTopologies: [{matchLabelExpressions: [{key: zone, values: [one]}]}]}");

        assertThat(volume("pvc-uid-c").at("spec", "nodeAffinity", "required"))
                .isEqualTo(
                        TestObjects.yaml(
                                "{nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [one]}]}]}"));
    }

    private void editClaim(String yaml) {
        KubeObject claim = store.get(Resource.PERSISTENT_VOLUME_CLAIMS, "ns", "c");
        store.put(
                Resource.PERSISTENT_VOLUME_CLAIMS,
                TestObjects.merged(claim, TestObjects.yaml(yaml)));
    }

    private void attributesClass(String name) {
        put(
                Resource.VOLUME_ATTRIBUTES_CLASSES,
                "{metadata: {name: %s}, driverName: jarnetes.io/simulated}".formatted(name));
    }

    @Test
    void aVolumeWaitsForItsAttributesClassAndCanChangeIt() {
        claim("c", "standard", "");
        editClaim("{spec: {volumeAttributesClassName: silver}}");
        start();
        cluster.until(
                "the event",
                () ->
                        store.list(Resource.EVENTS, "ns").stream()
                                .anyMatch(event ->
                                        event.text("message")
                                                .contains("no VolumeAttributesClass silver")));
        assertThat(has("pvc-uid-c")).isFalse();
        attributesClass("silver");
        cluster.advance(Duration.ofMinutes(20));
        assertThat(volume("pvc-uid-c").spec().propertyNames())
                .contains("csi")
                .doesNotContain("hostPath");
        assertThat(NameRules.dns1123Subdomain(volume("pvc-uid-c").text("spec", "csi", "driver")))
                .isEmpty();

        attributesClass("gold");
        editClaim(
                "{spec: {volumeName: pvc-uid-c, volumeAttributesClassName: gold}, status: {phase: Bound, capacity: {storage: 2Gi}}}");
        cluster.until(
                "the new class",
                () ->
                        store.get(Resource.PERSISTENT_VOLUME_CLAIMS, "ns", "c")
                                .text("status", "currentVolumeAttributesClassName")
                                .equals("gold"));
        assertThat(volume("pvc-uid-c").text("spec", "volumeAttributesClassName")).isEqualTo("gold");
    }
}
