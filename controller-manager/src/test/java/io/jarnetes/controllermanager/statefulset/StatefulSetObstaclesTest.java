package io.jarnetes.controllermanager.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.OwnerReference;
import io.jarnetes.kubemodel.objects.Pod;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A StatefulSet that has to wait, or finds something in its way. */
class StatefulSetObstaclesTest {
    private static final String CLAIMS = "{volumeClaimTemplates: [{metadata: {name: data}}]}";

    @AutoClose private final World world = new World();

    @BeforeEach
    void createSet() {
        world.put(
                Resource.STATEFUL_SETS,
                "{metadata: {namespace: ns, name: db}, spec: {replicas: 2, selector: {matchLabels: {app: db}}, updateStrategy: {type: RollingUpdate}, template: {metadata: {labels: {app: db}}, spec: {}}}}");
    }

    private void edit(String spec) {
        world.edit(Resource.STATEFUL_SETS, "db", "{spec: %s}".formatted(spec));
    }

    private void start(String spec) {
        edit(spec);
        world.start(StatefulSetController::start);
    }

    private void run(int pods) {
        world.until(
                pods + " pods",
                () -> {
                    world.work();
                    return world.pods().size() == pods;
                });
    }

    private int status(String field) {
        return world.get(Resource.STATEFUL_SETS, "db").number(0, "status", field);
    }

    @Test
    void aPodIsCreatedOnceItsNameIsFree() {
        world.put(Resource.PODS, "{metadata: {namespace: ns, name: db-0}}");
        start("{}");
        world.delete(Resource.PODS, "db-0");
        world.settle();
        assertThat(world.get(Resource.PODS, "db-0").label("app")).isEqualTo("db");
        assertThat(world.events()).noneMatch(event -> event.startsWith("Failed"));
    }

    @Test
    void aParallelSetFinishesTheBatchOfAFailure() {
        world.put(Resource.PODS, "{metadata: {namespace: ns, name: db-1}}");
        start("{replicas: 5, podManagementPolicy: Parallel}");
        assertThat(world.names(Resource.PODS)).containsExactly("db-0", "db-1", "db-2");
    }

    @Test
    void aHugeParallelSetIsPlannedInSteps() {
        world.server().forbid("POST pods");
        start("{replicas: 2147483647, podManagementPolicy: Parallel}");
        assertThat(world.events())
                .contains("FailedCreate: Create Pod db-0 in StatefulSet db failed error: refused");
    }

    @Test
    void ordinalsMayHaveTenDigits() {
        start("{ordinals: {start: 2000000000}}");
        run(2);
        assertThat(world.names(Resource.PODS)).containsExactly("db-2000000000", "db-2000000001");
    }

    @Test
    void theNextPodFollowsAsSoonAsThePreviousIsAvailable() {
        start("{minReadySeconds: 30}");
        world.advance(Duration.ofSeconds(10));
        run(1);
        world.advance(Duration.ofSeconds(29));
        assertThat(world.pods()).hasSize(1);
        world.advance(Duration.ofSeconds(1));
        assertThat(world.pods()).hasSize(2);
    }

    @Test
    void aTerminatingSetKeepsCountingItsPods() {
        start("{}");
        run(2);
        world.delete(Resource.STATEFUL_SETS, "db", "Foreground");
        world.delete(Resource.PODS, "db-1");
        run(1);
        assertThat(status("replicas")).isEqualTo(1);
    }

    @Test
    void withoutAPartitionAPodThatTheUpdateHasNotReachedKeepsItsTemplate() {
        start("{replicas: 3}");
        run(3);
        edit("{template: {metadata: {labels: {version: new}}}}");
        world.settle();
        world.delete(Resource.PODS, "db-0");
        world.settle();
        world.work();
        world.settle();
        assertThat(new Pod(world.get(Resource.PODS, "db-0")))
                .matches(Pod::pending)
                .matches(pod -> pod.label("version").isEmpty());
    }

    @Test
    void aPodWithAForeignNameIsReleased() {
        world.put(
                Resource.PODS,
                "{metadata: {namespace: ns, name: copy, labels: {app: db}, ownerReferences: [%s]}}"
                        .formatted(
                                Resource.STATEFUL_SETS
                                        .controllerReference(
                                                world.get(Resource.STATEFUL_SETS, "db"))
                                        .tree()));
        start("{}");
        assertThat(world.get(Resource.PODS, "copy").owners()).isEmpty();
    }

    @Test
    void anAdoptedPodWithoutItsVolumeIsReported() {
        start("{replicas: 1}");
        run(1);
        world.server().forbid("PUT pods");
        edit(CLAIMS);
        world.settle();
        assertThat(world.names(Resource.PERSISTENT_VOLUME_CLAIMS)).containsExactly("data-db-0");
        assertThat(world.events())
                .contains("FailedUpdate: Update Pod db-0 in StatefulSet db failed error: refused");
    }

    @Test
    void aPodWaitsForItsTerminatingClaim() {
        world.put(
                Resource.PERSISTENT_VOLUME_CLAIMS,
                "{metadata: {namespace: ns, name: data-db-0, finalizers: [f], deletionTimestamp: '2026-01-01T00:00:00Z'}}");
        start(CLAIMS);
        assertThat(world.pods()).isEmpty();
        assertThat(world.events())
                .contains(
                        "FailedCreate: Create Pod db-0 in StatefulSet db failed error: pvc data-db-0 is being deleted");
    }

    @Test
    void aClaimWithAnotherControllerIsReported() {
        world.put(
                Resource.PERSISTENT_VOLUME_CLAIMS,
                "{metadata: {namespace: ns, name: data-db-0, ownerReferences: [{kind: Backup, name: b, uid: b, controller: true}]}}");
        edit(CLAIMS);
        start("{persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}}");
        assertThat(world.events()).anyMatch(event -> event.startsWith("ConflictingController"));
    }

    @Test
    void aClaimGetsItsOwnerEvenIfItsWatchIsLate() {
        edit(CLAIMS);
        start("{replicas: 0, persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}}");
        world.server().hold(Resource.PERSISTENT_VOLUME_CLAIMS);
        edit("{replicas: 1}");
        run(1);
        world.server().release(Resource.PERSISTENT_VOLUME_CLAIMS);
        world.settle();
        assertThat(world.get(Resource.PERSISTENT_VOLUME_CLAIMS, "data-db-0").owners())
                .extracting(OwnerReference::name)
                .containsExactly("db");
    }
}
