package io.jarnetes.controllermanager.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobControllerTest {

    @AutoClose private final World world = new World();

    private void job(String spec) {
        world.put(
                Resource.JOBS,
                ("{metadata: {namespace: ns, name: j}, spec: {selector: {matchLabels: {job: j}},"
                                + " template: {metadata: {labels: {job: j}}, spec: {containers:"
                                + " [{name: c, image: i}]}}, %s}}")
                        .formatted(spec));
    }

    private int status(String field) {
        return world.get(Resource.JOBS, "j").number(0, "status", field);
    }

    private boolean over(String condition) {
        return world.get(Resource.JOBS, "j").conditionTrue(condition);
    }

    private long active() {
        return world.pods().stream().filter(pod -> !pod.deleting()).count();
    }

    private void finish(String phase) {
        world.pods().stream()
                .filter(pod -> !pod.deleting() && pod.text("status", "phase").equals("Running"))
                .forEach(pod -> world.end(pod, phase));
    }

    /**
     * However late changes are seen, there are never more pods than wanted, and each is counted
     * once.
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void countsEveryPodOnceEvenWithLateWatches(long seed) {
        AtomicInteger created = new AtomicInteger();
        world.store()
                .observe(change -> {
                    if (change.resource().equals(Resource.PODS) && change.type().equals("ADDED")) {
                        created.incrementAndGet();
                    }
                    if (change.resource().equals(Resource.JOBS)) {
                        int ended = change.object().number(0, "status", "succeeded");
                        assertThat(ended).isLessThanOrEqualTo(created.get());
                    }
                });
        job("completions: 6, parallelism: 2, backoffLimit: 6");
        world.start(JobController::start);
        Resource late = seed == 1 ? Resource.JOBS : Resource.PODS;
        for (int pair = 0; pair < 3; pair++) {
            world.server().hold(late);
            synchronized (world.store()) {
                world.work();
                finish("Succeeded");
            }
            world.settle();
            if (seed == 3) {
                world.server().breakWatches();
            }
            world.server().release(late);
            world.settle();
        }
        assertThat(over("Complete")).isTrue();
        assertThat(created).hasValue(6);
        assertThat(status("succeeded")).isEqualTo(6);
        world.until(
                "pods without finalizers",
                () -> world.pods().stream().noneMatch(pod -> !pod.finalizers().isEmpty()));
        assertThat(world.pods()).hasSize(6);
    }

    @Test
    void aLateStatusCreatesNoExtraPod() {
        job("completions: 1, parallelism: 1");
        world.start(JobController::start);
        world.until("a pod", () -> world.pods().size() == 1 && status("active") == 1);
        world.server().hold(Resource.JOBS);
        world.end(world.pods().getFirst(), "Succeeded");
        world.until(
                "the pod without its finalizer",
                () -> world.pods().getFirst().finalizers().isEmpty());
        // This wakes the controller, which must not act on the outdated Job.
        world.edit(
                Resource.PODS,
                world.pods().getFirst().name(),
                "{metadata: {annotations: {seen: again}}}");
        world.settle();
        world.server().release(Resource.JOBS);
        world.until("the end of the Job", () -> over("Complete"));
        assertThat(world.pods()).hasSize(1);
    }

    @Test
    void podsOfADeletedJobLoseTheirFinalizer() {
        job("completions: 2, parallelism: 2");
        world.start(JobController::start);
        world.until("pods", () -> world.pods().size() == 2);
        world.work();
        world.settle();
        world.delete(Resource.JOBS, "j");
        world.settle();
        // Deletes the pods as the garbage collector would.
        world.pods().forEach(pod -> world.delete(Resource.PODS, pod.name()));
        world.until(
                "all pods to be deleted",
                () -> {
                    world.work();
                    return world.pods().isEmpty();
                });
    }

    @Test
    void orphanedPodsLoseTheirFinalizer() {
        job("completions: 1, parallelism: 1");
        world.start(JobController::start);
        world.until("a pod", () -> world.pods().size() == 1);
        KubeObject pod = world.pods().getFirst();
        world.settle();
        world.delete(Resource.JOBS, "j");
        // A controller that saw the orphan before the Job's deletion would create another pod for
        // the Job.
        world.settle();
        world.edit(Resource.PODS, pod.name(), "{metadata: {ownerReferences: []}}");
        world.until(
                "the pod without its finalizer",
                () -> world.pods().getFirst().finalizers().isEmpty());
        assertThat(world.pods()).hasSize(1);
    }

    @Test
    void aMatchingOrphanIsAdoptedAndTracked() {
        world.put(
                Resource.PODS,
                "{metadata: {namespace: ns, name: orphan, labels: {job: j}}, spec: {}, status:"
                        + " {phase: Running}}");
        job("completions: 1, parallelism: 1");
        world.start(JobController::start);
        world.until(
                "the pod to be adopted",
                () -> world.get(Resource.PODS, "orphan").finalizers().size() == 1);
        KubeObject pod = world.get(Resource.PODS, "orphan");
        assertThat(pod.controlledBy(world.get(Resource.JOBS, "j").uid())).isTrue();
        world.end(pod, "Succeeded");
        world.until("the end of the Job", () -> over("Complete"));
        assertThat(status("succeeded")).isEqualTo(1);
    }

    @Test
    void aFailedPodIsReplacedAfterTheBackOff() {
        job("completions: 1, parallelism: 1, backoffLimit: 1");
        world.start(JobController::start);
        world.until("a pod", () -> world.pods().size() == 1);
        world.end(world.pods().getFirst(), "Failed");
        world.until("the failure to be counted", () -> status("failed") == 1);
        assertThat(world.pods()).hasSize(1);
        world.advance(Duration.ofSeconds(11));
        world.until("another pod", () -> world.pods().size() == 2);
        world.pods().forEach(pod -> world.end(pod, "Failed"));
        world.until("the Job to fail", () -> over("Failed"));
        assertThat(status("failed")).isEqualTo(2);
        world.until(
                "the event",
                () ->
                        world.events()
                                .contains(
                                        "BackoffLimitExceeded: Job has reached the specified"
                                                + " backoff limit"));
    }

    @Test
    void failedPodCreationsAreReportedAndRetried() {
        ApiException quota =
                ApiException.of(403, Json.of("code", 403, "message", "exceeded quota"));
        world.server()
                .refuse(ask ->
                        ask.method().equals("POST") && ask.resource().equals(Resource.PODS)
                                ? quota
                                : null);
        job("completions: 3, parallelism: 3");
        world.start(JobController::start);
        world.until(
                "the event",
                () -> world.events().contains("FailedCreate: Error creating: exceeded quota"));
        world.server().refuse(ask -> null);
        world.until("pods", () -> active() == 3);
    }

    @Test
    void conflictsAreRetried() {
        AtomicInteger conflicts = new AtomicInteger(5);
        ApiException conflict =
                ApiException.of(409, Json.of("code", 409, "reason", "Conflict", "message", "old"));
        world.server()
                .refuse(ask ->
                        ask.subresource().equals("status") && conflicts.getAndDecrement() > 0
                                ? conflict
                                : null);
        job("completions: 2, parallelism: 2");
        world.start(JobController::start);
        world.until(
                "the end of the Job",
                () -> {
                    world.work();
                    finish("Succeeded");
                    return over("Complete");
                });
        assertThat(conflicts).hasNegativeValue();
        assertThat(world.pods()).hasSize(2);
    }

    @Test
    void ignoresJobsManagedByOthers() {
        job("completions: 1, parallelism: 1, managedBy: example.com/other");
        world.put(
                Resource.JOBS,
                "{metadata: {namespace: ns, name: mine}, spec: {completions: 1, parallelism: 1,"
                        + " selector: {matchLabels: {job: mine}}, template: {metadata: {labels: {job:"
                        + " mine}}, spec: {containers: []}}}}");
        world.start(JobController::start);
        world.until("the pod of the other Job", () -> !world.pods().isEmpty());
        assertThat(world.pods()).hasSize(1);
        assertThat(world.get(Resource.JOBS, "j").present("status")).isFalse();
    }

    @Test
    void indexedPodsExposeTheirIndex() {
        job("completionMode: Indexed, completions: 1, parallelism: 1, backoffLimitPerIndex: 1");
        world.start(JobController::start);
        world.until("a pod", () -> world.pods().size() == 1);
        KubeObject pod = world.pods().getFirst();
        assertThat(pod.name()).matches("j-0-[a-z0-9]{5}");
        assertThat(pod.label(JobPods.INDEX)).isEqualTo("0");
        assertThat(pod.annotations())
                .containsEntry(JobPods.INDEX, "0")
                .containsEntry(JobIndexes.FAILURES, "0")
                .doesNotContainKey(JobIndexes.IGNORED);
        assertThat(pod.text("spec", "hostname")).isEqualTo("j-0");
        assertThat(pod.at("spec", "containers").path(0).path("env").path(0).toString())
                .isEqualTo(
                        "{\"name\":\"JOB_COMPLETION_INDEX\",\"valueFrom\":{\"fieldRef\":"
                                + "{\"fieldPath\":\"metadata.labels["
                                + "'batch.kubernetes.io/job-completion-index']\"}}}");
    }
}
