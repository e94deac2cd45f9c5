package io.jarnetes.controllermanager.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A Job whose requests are refused, or that meets unusual pods and numbers. */
class JobObstaclesTest {
    @AutoClose private final World world = new World();

    private void job(String spec) {
        world.put(
                Resource.JOBS,
                "{metadata: {namespace: ns, name: j}, spec: {selector: {matchLabels: {job: j}}, template: {metadata: {labels: {job: j}}, spec: {}}, %s}}"
                        .formatted(spec));
    }

    private void start(String spec) {
        job(spec);
        world.start(JobController::start);
    }

    private void edit(String spec) {
        world.edit(Resource.JOBS, "j", "{spec: {%s}}".formatted(spec));
        world.settle();
    }

    private KubeObject job() {
        return world.get(Resource.JOBS, "j");
    }

    @Test
    void aPodThatCannotBeDeletedStaysActive() {
        start("");
        world.server().forbid("DELETE pods");
        edit("suspend: true");
        assertThat(job().number(0, "status", "active")).isEqualTo(1);
        assertThat(job().conditionTrue("Suspended")).isTrue();
    }

    @Test
    void podsAreCountedWhileAFailedJobCannotDeleteTheOthers() {
        start("parallelism: 2, backoffLimit: 0");
        world.server().forbid("DELETE pods");
        world.end(world.pods().getFirst(), "Failed");
        world.settle();
        assertThat(job().number(0, "status", "failed")).isEqualTo(1);
        assertThat(job().number(0, "status", "active")).isEqualTo(1);
        assertThat(job().conditions()).isEmpty();
        world.server().refuse(_ -> null);
        world.until("the failure", () -> job().conditionTrue("Failed"));
    }

    @Test
    void aDeadlineMayBeTheLargestNumber() {
        start("activeDeadlineSeconds: " + Long.MAX_VALUE);
        assertThat(world.pods()).hasSize(1);
    }

    @Test
    void aSuccessPolicyMayNameABillionIndexes() {
        start(
                "completionMode: Indexed, completions: 1000000000, successPolicy: {rules: [{succeededIndexes: 0-999999999, succeededCount: 1}]}");
        world.end(world.pods().getFirst(), "Succeeded");
        world.until("the success", () -> job().conditionTrue("Complete"));
    }

    @Test
    void anAdoptedPodThatHasSucceededIsNotReplaced() {
        world.put(
                Resource.PODS,
                "{metadata: {namespace: ns, name: done, labels: {job: j}}, status: {phase: Succeeded}}");
        start("completions: 1");
        assertThat(job().conditionTrue("Complete")).isTrue();
        assertThat(world.events()).noneMatch(event -> event.startsWith("SuccessfulCreate"));
    }

    @Test
    void aNewJobDoesNotInheritTheBackoffOfItsName() {
        start("");
        world.end(world.pods().getFirst(), "Failed");
        world.settle();
        world.server().hold(Resource.JOBS);
        world.delete(Resource.JOBS, "j");
        job("");
        // After a new list, the controller never finds the name unused.
        world.store().compact();
        world.server().breakWatches();
        world.server().release(Resource.JOBS);
        world.until("a pod of the new Job", () -> world.pods().size() == 2);
    }

    @Test
    void lessParallelismRemovesTheYoungestPodWhateverItCosts() {
        start("parallelism: 1");
        world.work();
        String old = world.pods().getFirst().name();
        world.edit(
                Resource.PODS,
                old,
                "{metadata: {annotations: {controller.kubernetes.io/pod-deletion-cost: '-5'}}}");
        world.advance(Duration.ofSeconds(1));
        edit("parallelism: 2");
        world.work();
        world.settle();
        edit("parallelism: 1");
        assertThat(world.pods())
                .filteredOn(pod -> !pod.deleting())
                .extracting(KubeObject::name)
                .containsExactly(old);
    }
}
