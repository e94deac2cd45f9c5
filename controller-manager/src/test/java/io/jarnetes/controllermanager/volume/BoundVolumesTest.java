package io.jarnetes.controllermanager.volume;

import static io.jarnetes.kubeclient.Resource.PERSISTENT_VOLUMES;
import static io.jarnetes.kubeclient.Resource.PERSISTENT_VOLUME_CLAIMS;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What happens to a volume and its claim when either is changed or deleted. */
class BoundVolumesTest {

    private static final String NAMES_C = "claimRef: {namespace: ns, name: c, uid: c}";

    @AutoClose private final World world = new World();

    private void volume(String metadata, String spec) {
        world.put(
                PERSISTENT_VOLUMES,
                "{metadata: {name: v, %s}, spec: {capacity: {storage: 2Gi}, accessModes: [ReadWriteOnce], %s}, status: {phase: Available}}"
                        .formatted(metadata, spec));
    }

    private PersistentVolume volume() {
        world.settle();
        return new PersistentVolume(world.get(PERSISTENT_VOLUMES, "v"));
    }

    private void claim(String name, String size, String spec) {
        world.put(
                PERSISTENT_VOLUME_CLAIMS,
                "{metadata: {namespace: ns, name: %s, uid: %s}, spec: {resources: {requests: {storage: %s}}, accessModes: [ReadWriteOnce], %s}, status: {phase: Pending}}"
                        .formatted(name, name, size, spec));
    }

    private PersistentVolumeClaim claim(String name) {
        world.settle();
        return new PersistentVolumeClaim(world.get(PERSISTENT_VOLUME_CLAIMS, name));
    }

    private void bind(String spec) {
        volume("", spec);
        claim("c", "1Gi", spec);
        world.start(VolumeBinder::start);
        assertThat(claim("c").phase()).isEqualTo("Bound");
    }

    @Test
    void aVolumeWithoutItsClaimRefReturnsToItsClaimAndIsNeverOffered() {
        bind("");
        claim("waiting", "1Gi", "");
        world.settle();
        world.store()
                .observe(change ->
                        assertThat(change.object().text("status", "phase"))
                                .isNotEqualTo("Available"));

        world.edit(PERSISTENT_VOLUMES, "v", "{spec: {claimRef: null}}");

        assertThat(volume().claimUid()).isEqualTo("c");
        assertThat(claim("waiting").phase()).isEqualTo("Pending");
    }

    @Test
    void aClaimIsLostWhenItsVolumeIsGivenToAnother() {
        bind("");
        world.edit(PERSISTENT_VOLUMES, "v", "{spec: {claimRef: {name: other, uid: null}}}");

        assertThat(claim("c").phase()).isEqualTo("Lost");
        assertThat(world.events()).anyMatch(event -> event.startsWith("ClaimMisbound:"));
    }

    @Test
    void aTerminatingClaimIsLostAndFoundAgain() {
        bind("volumeAttributesClassName: gold");
        assertThat(claim("c").text("status", "currentVolumeAttributesClassName")).isEqualTo("gold");
        world.edit(PERSISTENT_VOLUME_CLAIMS, "c", "{metadata: {finalizers: [a/b]}}");
        world.delete(PERSISTENT_VOLUME_CLAIMS, "c");

        world.delete(PERSISTENT_VOLUMES, "v");
        assertThat(claim("c").status()).hasToString("{\"phase\":\"Lost\"}");

        volume("", "");
        assertThat(claim("c").phase()).isEqualTo("Bound");
    }

    @Test
    void aClaimIsNotLostBecauseTheInformerOfVolumesLags() {
        volume("", "claimRef: {namespace: ns, name: c}");
        world.start(VolumeBinder::start);
        world.server().hold(PERSISTENT_VOLUMES);

        claim("c", "1Gi", "");

        assertThat(claim("c").phase()).isEqualTo("Bound");
        assertThat(volume().phase()).isEqualTo("Bound");
        assertThat(world.events()).isEmpty();
    }

    @Test
    void aClaimShowsTheAccessModesOfItsVolume() {
        bind("");
        world.edit(PERSISTENT_VOLUMES, "v", "{spec: {accessModes: [ReadWriteMany]}}");

        assertThat(Trees.texts(claim("c").status(), "accessModes"))
                .containsExactly("ReadWriteMany");
    }

    @Test
    void aClaimGetsTheSizeOfAFileSystemThatIsNotExpandedYet() {
        volume("annotations: {volume.alpha.kubernetes.io/pre-resize-capacity: 1Gi}", "");
        claim("c", "1Gi", "");
        world.start(VolumeBinder::start);

        assertThat(claim("c").granted().text()).isEqualTo("1Gi");
    }

    @Test
    void aVolumeIsReleasedWithAClaimThatNeverNamedIt() {
        volume("", NAMES_C);
        claim("c", "1Gi", "volumeMode: Block");
        world.start(VolumeBinder::start);
        assertThat(world.events())
                .contains(
                        "VolumeMismatch: Cannot bind PersistentVolume \"v\" to requested PersistentVolumeClaim due to incompatible volumeMode.",
                        "VolumeMismatch: Cannot bind PersistentVolume to requested PersistentVolumeClaim \"c\" due to incompatible volumeMode.");

        world.delete(PERSISTENT_VOLUME_CLAIMS, "c");

        assertThat(volume().phase()).isEqualTo("Released");
    }

    @Test
    void aVolumeIsUnboundWhenItsClaimTakesAnother() {
        volume("annotations: {pv.kubernetes.io/bound-by-controller: 'yes'}", NAMES_C);
        claim("c", "9Gi", "");
        world.start(VolumeBinder::start);

        world.edit(PERSISTENT_VOLUME_CLAIMS, "c", "{spec: {volumeName: larger}}");

        assertThat(volume().claimed()).isFalse();
    }

    @Test
    void aVolumeThatWasJustRescuedIsNotDeleted() {
        volume("", NAMES_C + ", persistentVolumeReclaimPolicy: Delete, hostPath: {path: /tmp/x}");
        world.server()
                .refuse(ask -> {
                    if (ask.method().equals("DELETE")) {
                        world.edit(
                                PERSISTENT_VOLUMES,
                                "v",
                                "{spec: {persistentVolumeReclaimPolicy: Retain}}");
                    }
                    return null;
                });
        world.start(VolumeBinder::start);

        assertThat(volume().reclaimPolicy()).isEqualTo("Retain");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ''                | Recycle | local | No recycler plugin found for the volume!
                    ''                | Delete  | local | volume "v": no volume plugin matched
                    ''                | Delete  | nfs   | volume "v": no deletable volume plugin matched
                    kubernetes.io/old | Delete  | csi   | no volume plugin matched name: kubernetes.io/old
                    """)
    void aVolumeThatNobodyCanReclaimFails(
            String provisioner, String policy, String source, String message) {
        volume(
                "annotations: {pv.kubernetes.io/provisioned-by: '%s'}".formatted(provisioner),
                "%s, persistentVolumeReclaimPolicy: %s, %s: {}".formatted(NAMES_C, policy, source));
        world.start(VolumeBinder::start);

        assertThat(volume().phase()).isEqualTo("Failed");
        assertThat(volume().text("status", "message")).endsWith(message);
    }

    @Test
    void aVolumeOfAFormerInTreePluginIsLeftToItsDriver() {
        volume(
                "annotations: {pv.kubernetes.io/provisioned-by: kubernetes.io/gce-pd}",
                NAMES_C + ", persistentVolumeReclaimPolicy: Delete");
        world.start(VolumeBinder::start);

        assertThat(volume().phase()).isEqualTo("Released");
        assertThat(volume().annotation("pv.kubernetes.io/migrated-to"))
                .isEqualTo("pd.csi.storage.gke.io");
    }
}
