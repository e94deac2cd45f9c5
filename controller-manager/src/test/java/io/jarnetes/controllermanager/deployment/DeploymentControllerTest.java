package io.jarnetes.controllermanager.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.controllermanager.replicaset.ReplicaSetController;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.Deployment;
import io.jarnetes.kubemodel.objects.workloads.ReplicaSet;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Deployment and ReplicaSet controllers together. */
class DeploymentControllerTest {

    @AutoClose private final World world = new World();

    private void deployment(String strategy) {
        world.put(
                Resource.DEPLOYMENTS,
                ("{metadata: {namespace: ns, name: web}, spec: {replicas: 4, revisionHistoryLimit:"
                                + " 2, progressDeadlineSeconds: 600, selector: {matchLabels: {app: web}},"
                                + " strategy: %s, template: {metadata: {labels: {app: web}}, spec:"
                                + " {containers: [{name: c, image: v1}]}}}}")
                        .formatted(strategy));
    }

    private List<KubeObject> sets() {
        return world.store().list(Resource.REPLICA_SETS, "ns");
    }

    private long serving() {
        return world.pods().stream()
                .filter(pod -> new Pod(pod).ready() && new Pod(pod).active())
                .count();
    }

    private void image(String image) {
        world.edit(
                Resource.DEPLOYMENTS,
                "web",
                "{spec: {template: {spec: {containers: [{name: c, image: %s}]}}}}"
                        .formatted(image));
    }

    private boolean rolledOut(String image) {
        world.work();
        KubeObject now = world.get(Resource.DEPLOYMENTS, "web");
        return now.at("status", "observedGeneration").asLong(0) == now.generation()
                && now.number(0, "status", "updatedReplicas") == 4
                && now.number(0, "status", "availableReplicas") == 4
                && world.pods().stream()
                        .allMatch(pod ->
                                pod.at("spec", "containers")
                                        .path(0)
                                        .path("image")
                                        .asString("")
                                        .equals(image));
    }

    @Test
    void aRollingUpdateKeepsPodsAvailable() {
        deployment("{type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 1}}");
        world.start(DeploymentController::start, ReplicaSetController::replicaSets);
        world.until("the rollout of v1", () -> rolledOut("v1"));
        world.store()
                .observe(change -> {
                    if (change.resource().equals(Resource.PODS)) {
                        assertThat(serving()).isGreaterThanOrEqualTo(3);
                        assertThat(ReplicaSets.sizes(ReplicaSet.all(sets())))
                                .isLessThanOrEqualTo(5);
                    }
                });
        image("v2");
        world.until("the rollout of v2", () -> rolledOut("v2"));
        assertThat(sets()).hasSize(2);
        assertThat(world.get(Resource.DEPLOYMENTS, "web").annotation(ReplicaSets.REVISION))
                .isEqualTo("2");
        assertThat(world.events())
                .anyMatch(event ->
                        event.matches(
                                "ScalingReplicaSet: Scaled up replica set web-[a-z0-9]+ from 0 to"
                                        + " 4"));

        world.until(
                "the status of all ReplicaSets",
                () ->
                        sets().stream()
                                .allMatch(set ->
                                        new ReplicaSet(set).availableReplicas()
                                                == new ReplicaSet(set).replicas()));
        image("v1");
        world.until("the rollback to v1", () -> rolledOut("v1"));
        assertThat(sets()).hasSize(2);
        assertThat(world.get(Resource.DEPLOYMENTS, "web").annotation(ReplicaSets.REVISION))
                .isEqualTo("3");
    }

    @Test
    void recreateWaitsForTheLastOldPod() {
        deployment("{type: Recreate}");
        world.start(DeploymentController::start, ReplicaSetController::replicaSets);
        world.until("the rollout of v1", () -> rolledOut("v1"));
        image("v2");
        world.until(
                "all pods to be deleted",
                () -> world.pods().stream().allMatch(KubeObject::deleting));
        assertThat(world.pods()).hasSize(4);
        world.pods().stream().skip(1).forEach(world::work);
        world.settle();
        assertThat(world.pods()).hasSize(1);
        world.until("the rollout of v2", () -> rolledOut("v2"));
    }

    @Test
    void oldReplicaSetsBeyondTheLimitAreDeleted() {
        deployment("{type: RollingUpdate, rollingUpdate: {maxSurge: 4, maxUnavailable: 0}}");
        world.start(DeploymentController::start, ReplicaSetController::replicaSets);
        for (String image : List.of("v1", "v2", "v3", "v4", "v5")) {
            image(image);
            world.until(image, () -> rolledOut(image));
        }
        world.until("three remaining ReplicaSets", () -> sets().size() == 3);
    }

    @Test
    void aHashCollisionGetsAnotherName() {
        deployment("{type: Recreate}");
        KubeObject deployment = world.get(Resource.DEPLOYMENTS, "web");
        String hash =
                io.jarnetes.controllermanager.framework.Hashes.template(
                        deployment.at("spec", "template"), 0);
        world.put(
                Resource.REPLICA_SETS,
                ("{metadata: {namespace: ns, name: web-%s}, spec: {replicas: 0, selector:"
                                + " {matchLabels: {app: other}}, template: {metadata: {labels: {app: other}},"
                                + " spec: {}}}}")
                        .formatted(hash));
        world.start(DeploymentController::start, ReplicaSetController::replicaSets);
        world.until("the rollout of v1", () -> rolledOut("v1"));
        assertThat(world.get(Resource.DEPLOYMENTS, "web").number(0, "status", "collisionCount"))
                .isEqualTo(1);
        assertThat(sets()).hasSize(2);
    }

    @Test
    void orphanedReplicaSetsAreAdopted() {
        deployment("{type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 1}}");
        world.put(
                Resource.REPLICA_SETS,
                "{metadata: {namespace: ns, name: old, labels: {app: web}}, spec: {replicas: 2,"
                        + " selector: {matchLabels: {app: web, pod-template-hash: x}}, template:"
                        + " {metadata: {labels: {app: web, pod-template-hash: x}}, spec: {containers:"
                        + " [{name: c, image: v0}]}}}}");
        world.start(DeploymentController::start, ReplicaSetController::replicaSets);
        world.until("the rollout of v1", () -> rolledOut("v1"));
        KubeObject old = world.get(Resource.REPLICA_SETS, "old");
        assertThat(old.controlledBy(world.get(Resource.DEPLOYMENTS, "web").uid())).isTrue();
        assertThat(new ReplicaSet(old).replicas()).isZero();
    }

    private void rollOut(String... images) {
        deployment("{type: RollingUpdate, rollingUpdate: {maxSurge: 4, maxUnavailable: 0}}");
        world.start(DeploymentController::start, ReplicaSetController::replicaSets);
        for (String image : images) {
            image(image);
            world.until(image, () -> rolledOut(image));
        }
    }

    private String progress() {
        return world.get(Resource.DEPLOYMENTS, "web").condition("Progressing").reason();
    }

    @Test
    void aPausedDeploymentRestsAfterItsDeadline() {
        rollOut("v1");
        world.edit(Resource.DEPLOYMENTS, "web", "{spec: {paused: true}}");
        world.advance(Duration.ofHours(1));
        world.edit(Resource.DEPLOYMENTS, "web", "{metadata: {labels: {look: again}}}");
        world.settle();
        assertThat(progress()).isEqualTo("DeploymentPaused");
    }

    @Test
    void aTerminatingDeploymentRestsAfterItsDeadline() {
        rollOut();
        world.delete(Resource.DEPLOYMENTS, "web", "Foreground");
        world.advance(Duration.ofHours(1));
        assertThat(progress()).isEqualTo("ReplicaSetUpdated");
    }

    @Test
    void aStuckRolloutTimesOut() {
        rollOut();
        world.advance(Duration.ofSeconds(599));
        assertThat(progress()).isEqualTo("ReplicaSetUpdated");
        world.advance(Duration.ofSeconds(2));
        assertThat(progress()).isEqualTo("ProgressDeadlineExceeded");
    }

    @ParameterizedTest
    @CsvSource({
        "0, v2, 'DeploymentRollback: Rolled back deployment \"web\" to revision 2'",
        "1, v1, 'DeploymentRollback: Rolled back deployment \"web\" to revision 1'",
        "3, v3, 'DeploymentRollbackTemplateUnchanged: The rollback revision contains'",
        "9, v3, 'DeploymentRollbackRevisionNotFound: Unable to find the revision'"
    })
    void anAnnotationAsksForARollback(int revision, String image, String event) {
        rollOut("v1", "v2", "v3");
        world.edit(
                Resource.DEPLOYMENTS,
                "web",
                "{metadata: {annotations: {%s: '%d'}}}".formatted(Rollback.ANNOTATION, revision));
        world.until(image, () -> rolledOut(image));
        Deployment deployment = new Deployment(world.get(Resource.DEPLOYMENTS, "web"));
        assertThat(deployment.annotations()).containsOnlyKeys(ReplicaSets.REVISION);
        assertThat(deployment.templatePod().labels()).containsOnlyKeys("app");
        assertThat(world.events()).anyMatch(one -> one.startsWith(event));
    }

    @Test
    void theSameAmountInAnotherUnitStartsNoRollout() {
        rollOut();
        for (String memory : List.of("1Gi", "1073741824")) {
            world.edit(
                    Resource.DEPLOYMENTS,
                    "web",
                    "{spec: {template: {spec: {containers: [{name: c, resources: {limits: {memory: '%s'}}}]}}}}"
                            .formatted(memory));
            world.settle();
            assertThat(sets()).hasSize(2);
        }
    }

    @Test
    void anEmptyAnnotationReachesTheReplicaSet() {
        rollOut();
        world.edit(Resource.DEPLOYMENTS, "web", "{metadata: {annotations: {flag: ''}}}");
        world.settle();
        assertThat(sets().getFirst().annotations()).containsEntry("flag", "");
    }

    @Test
    void aNewReplicaSetHasNoTerminatingPods() {
        deployment("{type: Recreate}");
        world.start(DeploymentController::start);
        assertThat(
                        world.get(Resource.DEPLOYMENTS, "web")
                                .number(-1, "status", "terminatingReplicas"))
                .isZero();
    }
}
