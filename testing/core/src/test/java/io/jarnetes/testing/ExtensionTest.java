package io.jarnetes.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Checks the features of {@link JarnetesTest} by running test classes as a user's build would. */
@Tag("packages")
@Tag("integration")
class ExtensionTest {

    /** What the inner tests have observed. */
    private static final Map<String, Set<String>> SEEN = new ConcurrentHashMap<>();

    private static void saw(String what, String value) {
        SEEN.computeIfAbsent(what, key -> ConcurrentHashMap.newKeySet()).add(value);
    }

    private static Set<String> seen(String what) {
        return SEEN.getOrDefault(what, Set.of());
    }

    private static EngineTestKit.Builder run(Class<?>... classes) {
        EngineTestKit.Builder builder =
                EngineTestKit.engine("junit-jupiter")
                        .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
                        .configurationParameter(
                                "junit.jupiter.execution.parallel.mode.default", "concurrent");
        for (Class<?> type : classes) {
            builder.selectors(selectClass(type));
        }
        return builder;
    }

    @Test
    void classesShareAClusterAndRunAtTheSameTime() {
        SEEN.clear();
        run(FirstCase.class, SecondCase.class)
                .execute()
                .testEvents()
                .assertStatistics(events -> events.succeeded(4).failed(0));
        assertThat(seen("server")).hasSize(1);
        assertThat(seen("namespace")).hasSize(3);
        assertThat(seen("kubeconfig")).allSatisfy(file -> assertThat(Path.of(file)).doesNotExist());
    }

    @Test
    void aNestedClassGetsTheClusterOfItsOwnAnnotation() {
        run(OuterCase.class)
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
                .execute()
                .testEvents()
                .assertStatistics(events -> events.succeeded(2).failed(0));
    }

    /** This test itself stops the cluster that is kept after a failure. */
    @Test
    void theClusterOfTheFirstFailureIsKept() throws Exception {
        SEEN.clear();
        PrintStream err = System.err;
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        System.setErr(new PrintStream(told, true, UTF_8));
        try {
            run(FailingCase.class)
                    .execute()
                    .testEvents()
                    .assertStatistics(events -> events.succeeded(0).failed(2));
        } finally {
            System.setErr(err);
        }
        List<Path> kept = seen("kubeconfig").stream().map(Path::of).filter(Files::exists).toList();
        assertThat(kept).hasSize(1);
        Path dir = kept.get(0).resolve("../..").normalize();
        String process = Files.readString(dir.resolve("jarnetes.holder")).split("\\s", 2)[0];
        ProcessHandle server = ProcessHandle.of(Long.parseLong(process)).orElseThrow();
        assertThat(told.toString(UTF_8))
                .containsOnlyOnce("(Path) failed. The cluster is still there.")
                .contains("kill " + process);
        assertThat(server.destroy()).isTrue();
        server.onExit().join();
        assertThat(dir).doesNotExist();
    }

    @JarnetesTest(load = "widgets.yaml")
    static class FirstCase {

        private String before = "";

        @BeforeEach
        void prepare(@TestNamespace String namespace) {
            before = namespace;
        }

        @ParameterizedTest
        @ValueSource(strings = {"one", "two"})
        void aPodRuns(String name, KubernetesClient client, @TestNamespace String namespace) {
            assertThat(namespace).startsWith("a-pod-runs-").isEqualTo(before);
            saw("namespace", namespace);
            saw("server", client.getMasterUrl().toString());
            Pod pod = client.run().inNamespace(namespace).withName(name).withImage("nginx").done();
            assertThat(pod.getMetadata().getNamespace()).isEqualTo(namespace);
        }
    }

    @JarnetesTest(load = "widgets.yaml")
    static class SecondCase {

        @Test
        void loadedManifestsExist(
                JarnetesCluster cluster, @TestNamespace String namespace, @TempDir Path dir) {
            saw("namespace", namespace);
            saw("server", cluster.client().getMasterUrl().toString());
            assertThat(dir).isEmptyDirectory();
            GenericKubernetesResource widget =
                    cluster.client()
                            .genericKubernetesResources("example.org/v1", "Widget")
                            .inNamespace("default")
                            .withName("first")
                            .get();
            assertThat(widget.<Integer>get("spec", "size")).isEqualTo(3);
        }

        @Test
        void parametersGiveAccessToEverything(Path kubeconfig, EtcdAccess etcd) {
            saw("kubeconfig", kubeconfig.toString());
            assertThat(kubeconfig).content().contains("server: https://127.0.0.1:");
            assertThat(etcd.endpoints()).hasSize(1);
            assertThat(List.of(etcd.ca(), etcd.certificate(), etcd.key()))
                    .allSatisfy(file -> assertThat(file).isNotEmptyFile());
        }
    }

    @JarnetesTest(nodes = 0, keepAfterFailure = true)
    static class FailingCase {

        @Test
        void one(Path kubeconfig) {
            saw("kubeconfig", kubeconfig.toString());
            throw new AssertionError("as it must");
        }

        @Test
        void other(Path kubeconfig) {
            one(kubeconfig);
        }
    }

    @JarnetesTest(exclusive = true, nodes = 0)
    static class OuterCase {
        @BeforeAll
        static void start(@TestNamespace String namespace) {
            saw("outer", namespace);
        }

        @Nested
        class WithoutSettings {
            @Test
            void shares(@TestNamespace String namespace) {
                assertThat(seen("outer")).contains(namespace);
            }
        }

        @Nested
        @JarnetesTest(exclusive = true, nodes = 1)
        class WithSettings {
            @Test
            void hasItsOwn(KubernetesClient client, @TestNamespace String namespace) {
                assertThat(client.nodes().list().getItems()).hasSize(1);
                assertThat(client.namespaces().withName(namespace).get()).isNotNull();
                assertThat(Config.autoConfigure(null).getMasterUrl())
                        .endsWith(":" + client.getMasterUrl().getPort() + "/");
            }
        }
    }
}
