package io.jarnetes.testing;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.logging.LogManager;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;
import org.junit.platform.testkit.engine.EventType;
import org.junit.platform.testkit.engine.Events;

/**
 * The program that {@code hack/bench testing} measures: a run of JUnit in a new JVM, with a cluster
 * or with Fabric8's mock server. Prints lines with a figure's name and its milliseconds.
 */
final class TestingBench {

    private static final int ROUNDS = 10;
    private static final int OBJECTS = 100;

    /** The figures that the tests report, in order. */
    private static final List<String> FIGURES = new ArrayList<>();

    /** When the first test had what it asked for. */
    private static final CompletableFuture<Instant> READY = new CompletableFuture<>();

    private TestingBench() {}

    /**
     * @param args {@code jarnetes} or {@code mock}
     */
    public static void main(String[] args) {
        // The mock server would log a line for each request.
        LogManager.getLogManager().reset();
        Class<?> tests = args[0].equals("mock") ? MockCase.class : JarnetesCase.class;
        Events events =
                EngineTestKit.engine("junit-jupiter")
                        .selectors(selectClass(tests))
                        .execute()
                        .allEvents();
        events.failed().assertThatEvents().isEmpty();
        FIGURES.forEach(System.out::println);
        // The first event is the start of JUnit's engine, before it has loaded any extension.
        Instant engine = events.list().get(0).getTimestamp();
        Instant jvm = Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime());
        System.out.println(line("first", Duration.between(engine, READY.join())));
        System.out.println(line("first.jvm", Duration.between(jvm, READY.join())));
        List<Event> deployments =
                events.filter(event -> isTest(event) && id(event).contains("deployment"))
                        .filter(event -> event.getType() != EventType.DYNAMIC_TEST_REGISTERED)
                        .toList();
        for (int i = 0; i < deployments.size(); i += 2) {
            print(
                    i == 0 ? "deployment.first" : "deployment",
                    deployments.get(i),
                    deployments.get(i + 1));
        }
        List<Event> tested = events.finished().filter(TestingBench::isTest).toList();
        List<Event> finished = events.finished().list();
        print("stop", tested.get(tested.size() - 1), finished.get(finished.size() - 1));
    }

    private static boolean isTest(Event event) {
        return event.getTestDescriptor().isTest();
    }

    private static String id(Event event) {
        return event.getTestDescriptor().getUniqueId().toString();
    }

    private static void print(String figure, Event from, Event to) {
        Duration took = Duration.between(from.getTimestamp(), to.getTimestamp());
        System.out.println(line(figure, took));
    }

    private static String line(String figure, Duration took) {
        return String.format(Locale.ROOT, "%s %.1f", figure, took.toNanos() / 1e6);
    }

    private static void measureReset(KubernetesClient client, String namespace, Runnable reset) {
        for (int i = 0; i < OBJECTS; i++) {
            client.resource(
                            new ConfigMapBuilder()
                                    .withNewMetadata()
                                    .withName("settings-" + i)
                                    .withNamespace(namespace)
                                    .endMetadata()
                                    .build())
                    .create();
        }
        long began = System.nanoTime();
        reset.run();
        FIGURES.add(line("reset", Duration.ofNanos(System.nanoTime() - began)));
    }

    @JarnetesTest
    @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
    static class JarnetesCase {

        @Test
        @Order(1)
        void first(KubernetesClient client, @TestNamespace String namespace) {
            READY.complete(Instant.now());
        }

        @RepeatedTest(ROUNDS)
        @Order(2)
        void deployment(JarnetesCluster cluster, @TestNamespace String namespace) {
            Deployment web = ClusterTest.deployment("web", 2);
            web.getMetadata().setNamespace(namespace);
            cluster.awaitReady(cluster.client().resource(web).create());
        }

        @RepeatedTest(ROUNDS)
        @Order(3)
        void reset(JarnetesCluster cluster) {
            measureReset(cluster.client(), "default", cluster::reset);
        }
    }

    /** The same tests as far as a mock allows: it creates no Pods, and namespaces needn't exist. */
    @EnableKubernetesMockClient(crud = true)
    @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
    @SuppressWarnings("NullAway.Init") // set by the extension
    static class MockCase {

        static KubernetesMockServer server;
        static KubernetesClient client;

        @Test
        @Order(1)
        void first() {
            client.configMaps().inNamespace("default").list();
            READY.complete(Instant.now());
        }

        @RepeatedTest(ROUNDS)
        @Order(2)
        void deployment() {
            client.resource(ClusterTest.deployment("web", 2)).create();
            client.resource(ClusterTest.deployment("web", 2)).delete();
        }

        @RepeatedTest(ROUNDS)
        @Order(3)
        void reset() {
            measureReset(client, "default", server::reset);
        }
    }
}
