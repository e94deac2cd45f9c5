package io.jarnetes.controllermanager.resourceclaim;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The tests do a scheduler's part, and allocate the claim c. */
class ReservationsTest {

    private static final String PROTECTED =
            "finalizers: [resource.kubernetes.io/delete-protection]";
    private static final String WANTS = "resourceClaims: [{name: gpu, resourceClaimName: c}]";
    private static final String BOUND = "nodeName: node, " + WANTS;

    @AutoClose private final World world = new World().start(ResourceClaimController::start);

    /** Returns the pod as a consumer. */
    private String pod(String name, String spec) {
        String pod = "{metadata: {namespace: ns, name: %s}, spec: {%s}}".formatted(name, spec);
        return consumer(name, world.put(Resource.PODS, pod).uid());
    }

    private static String consumer(String name, String uid) {
        return "{resource: pods, name: %s, uid: '%s'}".formatted(name, uid);
    }

    private void allocate(String metadata, String... consumers) {
        String claim =
                "{metadata: {namespace: ns, name: c, %s}, status: {reservedFor: [%s], allocation:"
                        + " {devices: {results: [{device: gpu-0}]}}}}";
        world.store()
                .put(
                        Resource.RESOURCE_CLAIMS,
                        KubeObject.of(
                                TestObjects.yaml(
                                        claim.formatted(metadata, String.join(", ", consumers)))));
        world.settle();
    }

    private void change(String pod, String json) {
        world.store().put(Resource.PODS, TestObjects.with(world.get(Resource.PODS, pod), json));
        world.settle();
    }

    private void end(String pod) {
        change(pod, "{'status': {'phase': 'Succeeded'}}");
    }

    private void beginDeletion(String pod) {
        change(
                pod,
                "{'metadata': {'deletionTimestamp': '2026-01-01T00:00:00Z', 'finalizers': ['a/b']}}");
    }

    private KubeObject claim() {
        return world.get(Resource.RESOURCE_CLAIMS, "c");
    }

    private List<String> consumers() {
        return Trees.all(claim().at("status", "reservedFor"), each -> Trees.text(each, "name"));
    }

    private boolean allocated() {
        return claim().present("status", "allocation");
    }

    @Test
    void theLastPodToEndReleasesTheDevices() {
        allocate(PROTECTED.replace("[", "[a/b, "), pod("one", BOUND), pod("two", BOUND));
        end("one");
        assertThat(consumers()).containsExactly("two");
        assertThat(allocated()).isTrue();
        end("two");
        assertThat(consumers()).isEmpty();
        assertThat(allocated()).isFalse();
        assertThat(claim().finalizers()).containsExactly("a/b");
    }

    @Test
    void aTerminatingPodKeepsItsClaimOnlyIfItHasANode() {
        allocate(PROTECTED, pod("bound", BOUND), pod("waiting", WANTS), pod("gone", WANTS));
        beginDeletion("bound");
        beginDeletion("waiting");
        world.delete(Resource.PODS, "gone");
        world.settle();
        assertThat(consumers()).containsExactly("bound");
    }

    @Test
    void aPodOfTheSameNameIsAnotherConsumer() {
        pod("p", WANTS);
        allocate(PROTECTED, consumer("p", "earlier"));
        assertThat(allocated()).isFalse();
    }

    @Test
    void aPodThatTheInformerLacksKeepsItsReservation() {
        pod("p", WANTS);
        world.settle();
        world.server().hold(Resource.PODS);
        world.delete(Resource.PODS, "p");
        allocate(PROTECTED, pod("p", WANTS), pod("new", WANTS));
        assertThat(consumers()).containsExactly("p", "new");
    }

    @Test
    void aClaimIsReleasedEvenIfNoPodNamesOne() {
        allocate(PROTECTED, consumer("gone", "1"), pod("extended", "nodeName: node"));
        world.advance(ResourceClaimController.SEARCH_DELAY);
        assertThat(consumers()).containsExactly("extended");
        end("extended");
        assertThat(allocated()).isFalse();
    }

    @Test
    void otherConsumersStay() {
        String other = "{apiGroup: example.com, resource: pods, name: other, uid: '1'}";
        allocate(PROTECTED, other, pod("p", BOUND));
        end("p");
        assertThat(consumers()).containsExactly("other");
        assertThat(allocated()).isTrue();
    }

    @Test
    void anAllocationWithoutTheFinalizerStays() {
        allocate("labels: {}", pod("p", BOUND));
        end("p");
        assertThat(consumers()).isEmpty();
        assertThat(allocated()).isTrue();
    }

    @Test
    void anUnusedClaimStaysAllocatedUntilItIsDeleted() {
        pod("waiting", WANTS);
        allocate(PROTECTED);
        assertThat(consumers()).isEmpty();
        assertThat(allocated()).isTrue();
        world.delete(Resource.RESOURCE_CLAIMS, "c");
        world.settle();
        assertThat(world.names(Resource.RESOURCE_CLAIMS)).isEmpty();
    }

    @Test
    void aDeletedClaimWaitsForItsPodAndTakesNoOther() {
        allocate(PROTECTED, pod("p", BOUND));
        world.delete(Resource.RESOURCE_CLAIMS, "c");
        world.settle();
        pod("late", BOUND);
        world.settle();
        assertThat(consumers()).containsExactly("p");
        end("p");
        assertThat(world.names(Resource.RESOURCE_CLAIMS)).isEmpty();
    }

    @Test
    void aPodsOwnClaimIsDeletedAfterItsLastConsumer() {
        String first = pod("p", BOUND);
        String owner =
                ", ownerReferences: [{apiVersion: v1, kind: Pod, name: p, uid: '%s', controller: true}]"
                        .formatted(world.get(Resource.PODS, "p").uid());
        allocate(PROTECTED + owner, first, pod("guest", BOUND));
        end("p");
        assertThat(claim().deleting()).isFalse();
        end("guest");
        assertThat(world.names(Resource.RESOURCE_CLAIMS)).isEmpty();
    }

    @Test
    void podsThatAreBoundAlreadyGetAReservation() {
        pod("early", BOUND);
        world.settle();
        allocate(PROTECTED);
        pod("late", BOUND);
        world.settle();
        assertThat(consumers()).containsExactly("early", "late");
    }

    @Test
    void aPodWaitsForRoomInAFullClaim() {
        allocate(
                PROTECTED,
                IntStream.range(0, 256).mapToObj(i -> pod("p" + i, WANTS)).toArray(String[]::new));
        pod("late", BOUND);
        world.settle();
        assertThat(consumers()).doesNotContain("late");
        end("p0");
        assertThat(consumers()).hasSize(256).contains("late");
    }
}
