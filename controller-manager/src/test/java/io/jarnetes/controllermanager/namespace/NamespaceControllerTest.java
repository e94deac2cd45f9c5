package io.jarnetes.controllermanager.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class NamespaceControllerTest {
    /** The time for which the controller leaves a deleted namespace alone. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private static void thing(World world, Resource resource, String name, String more) {
        world.put(resource, "{metadata: {namespace: ns, name: %s%s}}".formatted(name, more));
    }

    /**
     * Pods are deleted first, objects that wait for a finalizer are reported, and other namespaces
     * aren't touched.
     */
    @Test
    void deletesANamespaceOnceItIsEmpty() {
        try (World world = new World()) {
            world.store()
                    .create(Resource.NAMESPACES, "", Json.of("metadata", Json.of("name", "ns")));
            world.put(
                    Resource.PODS,
                    "{metadata: {namespace: ns, name: p}, spec: {nodeName: n}, status: {phase:"
                            + " Running}}");
            thing(world, Resource.CONFIG_MAPS, "a", "");
            thing(world, Resource.SERVICES, "b", "");
            thing(world, Resource.DEPLOYMENTS, "c", ", finalizers: [example.com/wait]");
            world.put(Resource.CONFIG_MAPS, "{metadata: {namespace: other, name: a}}");
            List<String> order = Collections.synchronizedList(new ArrayList<>());
            world.store()
                    .observe(change -> {
                        if (change.type().equals("DELETED")) {
                            order.add(change.object().kind());
                        }
                    });
            world.start(NamespaceController::start);
            world.store().delete(Resource.NAMESPACES, "", "ns", Trees.object());
            world.advance(GRACE);
            world.until("the deletion of the pod", () -> world.get(Resource.PODS, "p").deleting());
            world.until(
                    "the message of the condition",
                    () ->
                            message(world, "NamespaceContentRemaining")
                                    .equals(
                                            "Some resources are remaining: pods. has 1 resource"
                                                    + " instances"));
            assertThat(order).isEmpty();
            world.work();
            world.advance(Duration.ofSeconds(1));
            world.until(
                    "the message of the condition",
                    () ->
                            message(world, "NamespaceFinalizersRemaining")
                                    .equals(
                                            "Some content in the namespace has finalizers"
                                                    + " remaining: example.com/wait in 1 resource"
                                                    + " instances"));
            world.edit(Resource.DEPLOYMENTS, "c", "{metadata: {finalizers: []}}");
            world.advance(Duration.ofSeconds(1));
            world.until(
                    "the namespace to be deleted",
                    () -> world.names(Resource.NAMESPACES).isEmpty());
            assertThat(order).startsWith("Pod").endsWith("Namespace").hasSize(5);
            assertThat(world.names(Resource.CONFIG_MAPS)).containsExactly("a");
        }
    }

    /** The controller pauses between attempts, even if the wall clock is set back. */
    @Test
    void settingTheClockBackDoesNotStopThePauses() {
        try (World world = new World()) {
            world.store()
                    .create(Resource.NAMESPACES, "", Json.of("metadata", Json.of("name", "ns")));
            thing(world, Resource.CONFIG_MAPS, "a", ", finalizers: [example.com/wait]");
            world.store().delete(Resource.NAMESPACES, "", "ns", Trees.object());
            world.shiftWallClock(Duration.ofHours(-1));
            AtomicInteger looks = new AtomicInteger();
            world.server()
                    .refuse(ask -> {
                        if (ask.toString().equals("GET namespaces ns")) {
                            looks.incrementAndGet();
                        }
                        return null;
                    });
            world.start(NamespaceController::start);
            world.advance(GRACE);
            for (int attempts = 1; attempts <= 5; attempts++) {
                world.advance(Duration.ofMillis(199));
                assertThat(looks).hasValue(attempts);
                world.advance(Duration.ofSeconds(1));
                assertThat(looks).hasValue(attempts + 1);
            }
        }
    }

    @Test
    void deletesAndCountsPodsInPagesAndOnlyOnce() {
        try (World world = new World()) {
            world.store()
                    .create(Resource.NAMESPACES, "", Json.of("metadata", Json.of("name", "ns")));
            int pods = 10 + 20 + 40;
            for (int i = 0; i < pods; i++) {
                world.put(
                        Resource.PODS,
                        "{metadata: {namespace: ns, name: p%d}, spec: {nodeName: n}}".formatted(i));
            }
            world.store().delete(Resource.NAMESPACES, "", "ns", Trees.object());

            world.start(NamespaceController::start).advance(GRACE);
            world.advance(GRACE);

            assertThat(world.pods()).hasSize(pods).allMatch(KubeObject::deleting);
            assertThat(message(world, "NamespaceContentRemaining")).contains("pods. has " + pods);
            assertThat(world.server().writes())
                    .filteredOn(ask -> ask.method().equals("DELETE"))
                    .hasSize(3);
        }
    }

    @Test
    void nothingElseIsDeletedUntilAllPagesOfPodsAreGone() {
        try (World world = new World()) {
            world.store()
                    .create(Resource.NAMESPACES, "", Json.of("metadata", Json.of("name", "ns")));
            for (int i = 0; i < 70; i++) {
                thing(world, Resource.PODS, "p" + i, "");
            }
            thing(world, Resource.CONFIG_MAPS, "a", "");
            world.store().delete(Resource.NAMESPACES, "", "ns", Trees.object());
            world.server()
                    .refuse(ask ->
                            ask.toString().startsWith("DELETE pods")
                                    ? ApiException.of(500, Json.of("message", "busy"))
                                    : null);

            world.start(NamespaceController::start).advance(GRACE);
            assertThat(message(world, "NamespaceDeletionContentFailure")).contains("busy");
            assertThat(world.names(Resource.CONFIG_MAPS)).containsExactly("a");

            world.server().refuse(_ -> null);
            world.advance(GRACE);
            assertThat(world.pods()).isEmpty();
            assertThat(world.names(Resource.NAMESPACES)).isEmpty();
        }
    }

    private static String message(World world, String type) {
        KubeObject namespace = world.get(Resource.NAMESPACES, "ns");
        return namespace.condition(type).message();
    }
}
