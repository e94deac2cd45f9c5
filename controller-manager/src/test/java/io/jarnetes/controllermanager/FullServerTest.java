package io.jarnetes.controllermanager;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.controllermanager.job.JobController;
import io.jarnetes.controllermanager.replicaset.ReplicaSetController;
import io.jarnetes.controllermanager.statefulset.StatefulSetController;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.Settler;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.objects.Pod;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A mistyped number of pods, on a server that has room for only a few. */
class FullServerTest {
    private static final int RETRY_SECONDS = 10;
    private static final ApiException FULL =
            ApiException.of(
                    403,
                    Json.of(
                            "message",
                            "full",
                            "details",
                            Json.of("retryAfterSeconds", RETRY_SECONDS)));

    static Stream<Arguments> workloads() {
        return Stream.of(
                Arguments.of(Resource.REPLICA_SETS, "replicas: 2000000000"),
                Arguments.of(
                        Resource.STATEFUL_SETS,
                        "replicas: 2000000000, podManagementPolicy: Parallel"),
                Arguments.of(Resource.JOBS, "parallelism: 2000000000, completions: 2000000000"));
    }

    @ParameterizedTest
    @MethodSource("workloads")
    void controllersGoOnSoonAfterThereIsRoom(Resource resource, String size)
            throws InterruptedException {
        try (World world = new World()) {
            Semaphore room = fill(world, resource, size);

            CountDownLatch created = new CountDownLatch(1);
            world.store()
                    .observe(change -> {
                        if (change.resource().equals(Resource.PODS)) {
                            created.countDown();
                        }
                    });
            room.release();
            // Without settling, so that only the queue's own timer can cause the next attempt.
            world.time().advance(Duration.ofSeconds(RETRY_SECONDS));

            assertThat(created.await(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    @Test
    void aRefusedSetWaitsWhenItsPodsChangeButNotWhenItIsScaled() {
        try (World world = new World()) {
            fill(world, Resource.REPLICA_SETS, "replicas: 2000000000");
            // Unlike settling the world, this leaves failed work in its backoff.
            Settler settler = new Settler(world.server());
            settler.follow(world.supervisor());
            int writes = world.server().writes().size();
            world.pods().forEach(world::run);
            settler.rest();
            assertThat(world.server().writes()).hasSize(writes);

            world.edit(Resource.REPLICA_SETS, "web", "{spec: {replicas: 2}}");
            settler.rest();
            assertThat(Pod.all(world.pods())).filteredOn(Pod::active).hasSize(2);
        }
    }

    /** Returns the room for further pods, which is used up. */
    private static Semaphore fill(World world, Resource resource, String size) {
        Semaphore room = new Semaphore(5);
        world.server()
                .refuse(ask ->
                        ask.toString().startsWith("POST pods") && !room.tryAcquire() ? FULL : null);
        world.put(
                resource,
                "{metadata: {namespace: ns, name: web}, spec: {"
                        + size
                        + ", selector: {matchLabels: {app: web}}, template: {metadata:"
                        + " {labels: {app: web}}, spec: {containers: [{name: c}]}}}}");
        // Settling repeats failed work, until the usual delay would be many minutes.
        world.start(
                ReplicaSetController::replicaSets,
                StatefulSetController::start,
                JobController::start);
        world.advance(Duration.ofHours(1));
        assertThat(world.pods()).hasSize(5);
        return room;
    }
}
