package io.jarnetes.scheduler;

import static io.jarnetes.kubeclient.Resource.PERSISTENT_VOLUMES;
import static io.jarnetes.kubeclient.Resource.PERSISTENT_VOLUME_CLAIMS;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.VolumeRules;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pods whose claims wait for them. The tests act as the volume controller and the provisioner. */
class VolumeBinderTest {

    private static final String FAILED =
            "FailedScheduling: running PreBind plugin \"VolumeBinding\": ";

    @AutoClose private final SchedulerWorld world = new SchedulerWorld();

    @BeforeEach
    void cluster() {
        world.put(
                Resource.STORAGE_CLASSES,
                "{metadata: {name: late}, provisioner: example.com, volumeBindingMode: WaitForFirstConsumer}");
        world.node("a", "4");
        claim("c");
        world.settle();
    }

    private void claim(String name) {
        world.put(
                PERSISTENT_VOLUME_CLAIMS,
                "{metadata: {namespace: ns, name: %s}, spec: {storageClassName: late, resources: {requests: {storage: 1Gi}}}}"
                        .formatted(name));
    }

    private void volume(String name, String node) {
        world.put(
                PERSISTENT_VOLUMES,
                "{metadata: {name: %s}, spec: {storageClassName: late, capacity: {storage: 2Gi}, nodeAffinity: {required: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [%s]}]}]}}}, status: {phase: Available}}"
                        .formatted(name, node));
        world.settle();
    }

    private void pod(String name, String claim) {
        world.pod(
                name,
                "1",
                ", volumes: [{name: v, persistentVolumeClaim: {claimName: %s}}]".formatted(claim));
        world.settle();
    }

    private void complete(String claim, String volume) {
        world.edit(
                PERSISTENT_VOLUME_CLAIMS,
                claim,
                "{metadata: {annotations: {%s: 'yes'}}, spec: {volumeName: %s}}"
                        .formatted(VolumeRules.BIND_COMPLETED, volume));
    }

    private String claimOf(String volume) {
        return world.get(PERSISTENT_VOLUMES, volume).text("spec", "claimRef", "name");
    }

    private String selected() {
        return world.get(PERSISTENT_VOLUME_CLAIMS, "c").annotation(VolumeRules.SELECTED_NODE);
    }

    private void delete(Resource resource, String name) {
        world.store().delete(resource, resource.namespaced() ? "ns" : "", name, Trees.object());
        world.settle();
    }

    @Test
    void aWaitingClaimGetsAVolumeOnThePodsNode() {
        volume("far", "b");
        volume("near", "a");
        pod("p", "c");
        assertThat(claimOf("near")).isEqualTo("c");
        assertThat(
                        world.get(PERSISTENT_VOLUMES, "near")
                                .annotation(VolumeRules.BOUND_BY_CONTROLLER))
                .isEqualTo("yes");
        assertThat(world.pod("p").text("status", "nominatedNodeName")).isEqualTo("a");
        assertThat(world.where("p")).isEmpty();

        complete("c", "near");

        assertThat(world.where("p")).isEqualTo("a");
        assertThat(selected()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {404, 409})
    void aRefusedWriteOfAVolumeIsRetried(int code) {
        volume("v", "a");
        AtomicInteger refusals = new AtomicInteger(1);
        world.server()
                .refuse(ask ->
                        ask.method().equals("PUT") && refusals.getAndDecrement() > 0
                                ? ApiException.of(
                                        code, Json.of("code", code, "message", "too late"))
                                : null);

        pod("p", "c");

        assertThat(claimOf("v")).isEqualTo("c");
        assertThat(world.events()).contains(FAILED + "too late");
    }

    @Test
    void podsChooseDifferentVolumesBeforeTheInformerShowsTheirChoices() {
        claim("d");
        volume("v", "a");
        volume("w", "a");
        world.server().hold(PERSISTENT_VOLUMES);

        pod("p", "c");
        pod("q", "d");

        assertThat(claimOf("v") + claimOf("w")).isEqualTo("cd");
        assertThat(world.events()).isEmpty();
    }

    @Test
    void podsThatShareAClaimGoToTheNodeThatWasSelectedForIt() {
        world.server().hold(PERSISTENT_VOLUME_CLAIMS);
        pod("p", "c");
        world.node("emptier", "4");
        world.settle();
        pod("q", "c");
        world.server().release(PERSISTENT_VOLUME_CLAIMS);
        volume("v", "a");

        complete("c", "v");

        assertThat(world.where("p") + world.where("q")).isEqualTo("aa");
        assertThat(world.told("FailedScheduling")).isFalse();
    }

    @Test
    void aProvisionerCanAskForAnotherNode() {
        pod("p", "c");

        world.edit(PERSISTENT_VOLUME_CLAIMS, "c", "{metadata: {annotations: null}}");

        assertThat(selected()).isEqualTo("a");
        assertThat(world.events())
                .contains(FAILED + "binding volumes: provisioning failed for PVC \"c\"");
    }

    @Test
    void aPodFollowsAVolumeThatWasProvisionedElsewhere() {
        pod("p", "c");
        world.node("b", "4");
        volume("v", "b");

        complete("c", "v");

        assertThat(world.where("p")).isEqualTo("b");
    }

    @Test
    void aVolumeWhoseClaimRefIsResetIsReservedAgain() {
        volume("v", "a");
        pod("p", "c");

        world.edit(PERSISTENT_VOLUMES, "v", "{spec: {claimRef: null}}");

        assertThat(claimOf("v")).isEqualTo("c");
    }

    @Test
    void aPodWhoseClaimIsDeletedWaitsForANewOne() {
        pod("p", "c");
        delete(PERSISTENT_VOLUME_CLAIMS, "c");
        assertThat(world.pod("p").condition("PodScheduled").message())
                .contains("persistentvolumeclaim \"c\" not found");

        claim("c");

        world.until("a node for the new claim", () -> selected().equals("a"));
    }

    @Test
    void aPodIsNotBoundToANodeThatWasDeletedMeanwhile() {
        volume("v", "a");
        pod("p", "c");
        delete(Resource.NODES, "a");

        complete("c", "v");

        assertThat(world.where("p")).isEmpty();
        assertThat(world.pod("p").text("status", "nominatedNodeName")).isEmpty();
    }

    @Test
    void aTerminatingPodGivesUpTheNodeThatItWaitedOn() {
        pod("p", "c");
        world.edit(Resource.PODS, "p", "{metadata: {finalizers: [a/b]}}");
        world.pod("large", "4", "");
        world.settle();

        delete(Resource.PODS, "p");

        assertThat(world.where("large")).isEqualTo("a");
    }

    @Test
    void aVictimThatWaitsForItsClaimIsRequeuedInsteadOfDeleted() {
        pod("p", "c");

        world.pod("high", "4", ", priority: 100");
        world.settle();

        assertThat(world.where("high")).isEqualTo("a");
        assertThat(world.pod("p").condition("PodScheduled").reason()).isEqualTo("Unschedulable");
    }

    @Test
    void aPodWaitsUntilItsDriverHasRoom() {
        world.put(
                Resource.CSI_DRIVERS,
                "{metadata: {name: example.com}, spec: {storageCapacity: true}}");
        world.settle();
        pod("p", "c");
        assertThat(selected()).isEmpty();

        world.put(
                Resource.CSI_STORAGE_CAPACITIES,
                "{metadata: {namespace: ns, name: x}, storageClassName: late, nodeTopology: {}, capacity: 1Gi}");

        world.until("a node for the claim", () -> selected().equals("a"));
    }
}
