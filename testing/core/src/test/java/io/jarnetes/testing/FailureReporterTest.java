package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.opentest4j.TestAbortedException;

/** Runs tests that fail, and reads what they print. */
@Tag("packages")
@Tag("integration")
class FailureReporterTest {

    private static final String HEADING = "jarnetes: the cluster when ";
    private static final String IGNORED_GATE =
            "--kube-apiserver-arg=feature-gates=WatchListClient=false";

    private static String output = "";

    @BeforeAll
    static void run() {
        PrintStream err = System.err;
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        System.setErr(new PrintStream(told, true, StandardCharsets.UTF_8));
        try {
            assertThat(
                            EngineTestKit.engine("junit-jupiter")
                                    .selectors(
                                            selectClass(ShopCase.class),
                                            selectClass(BeforeEachCase.class),
                                            selectClass(AfterCase.class),
                                            selectClass(BeforeAllCase.class))
                                    .execute()
                                    .allEvents()
                                    .executions()
                                    .failed()
                                    .list())
                    .hasSize(7)
                    .allSatisfy(failed ->
                            assertThat(
                                            failed.getTerminationInfo()
                                                    .getExecutionResult()
                                                    .getThrowable()
                                                    .orElseThrow())
                                    .hasMessage("as it must")
                                    .hasNoSuppressedExceptions());
        } finally {
            System.setErr(err);
        }
        output = told.toString(StandardCharsets.UTF_8);
    }

    private static String report(String test) {
        assertThat(output).containsOnlyOnce(HEADING + test + " failed:");
        return output.substring(output.indexOf(HEADING + test + " failed:"))
                .lines()
                .skip(1)
                .takeWhile(line -> line.startsWith("  "))
                .collect(Collectors.joining("\n"));
    }

    @Test
    void aPassingTestShowsEachWarningOnce() {
        assertThat(
                        output.lines()
                                .filter(line -> line.startsWith("jarnetes: warning: "))
                                .collect(Collectors.joining("\n")))
                .containsOnlyOnce("\"shops.example.org\" was skipped")
                .containsOnlyOnce("\"optional.example.org\" was skipped")
                .containsOnlyOnce("WatchListClient=false")
                .containsOnlyOnce("webhook for Toy has only simulated Pods. To serve it")
                .containsOnlyOnce("this NetworkPolicy is not enforced")
                .containsOnlyOnce("so there is nowhere to run a command")
                .contains("create shops in ", "redirectWebhooks")
                .doesNotContain("--workers");
        assertThat(output).doesNotContain("ShopCase.passes", "ShopCase.aborted");
    }

    @Test
    void aFailureShowsItsOwnCausesBeforeTheCleanUp() {
        assertThat(report("ShopCase.inItsNamespace"))
                .containsSubsequence(
                        "Denied requests:",
                        "list secrets by jane: secrets is forbidden: User \"jane\" cannot list",
                        "Skipped webhooks:",
                        "shops.example.org",
                        "Warning events:",
                        "NoLogin",
                        "Not ready:",
                        "/mine: it has no status")
                .doesNotContain("earlier", "sample", "in default");
        assertThat(report("ShopCase.withoutANamespace"))
                .contains("Shop default/later", "Shop kube-public/set-up", "Bad_Name")
                .doesNotContain("earlier", "sample", "jane", "NoLogin");
    }

    @Test
    void secretsStayOut() {
        assertThat(output)
                .contains(
                        "ValidatingAdmissionPolicy 'echo' (the reason may quote the Secret)",
                        "too weak: ***",
                        "NoLogin: tried ***")
                .doesNotContain("hunter2", "bmV2ZXI=");
    }

    @Test
    void failuresOutsideOfTestMethodsAreExplained() {
        assertThat(report("ShopCase.factory")).contains("/dynamic: it has no status");
        assertThat(report("BeforeEachCase.test")).contains("/each: it has no status");
        assertThat(report("AfterCase.test")).contains("/after-each: it has no status");
        assertThat(report("AfterCase")).contains("/after-all: it has no status");
        assertThat(report("BeforeAllCase")).contains("/all: it has no status");
    }

    private static void create(KubernetesClient client, String namespace, String fields) {
        client.resource("--- {apiVersion: " + fields + "}").inNamespace(namespace).create();
    }

    private static void shop(KubernetesClient client, String namespace, String name) {
        create(client, namespace, "example.org/v1, kind: Shop, metadata: {name: " + name + "}");
    }

    private static void failWithShop(KubernetesClient client, String namespace, String name) {
        shop(client, namespace, name);
        throw new AssertionError("as it must");
    }

    @JarnetesTest(load = "shop-operator", flags = IGNORED_GATE)
    @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
    static class ShopCase {

        @BeforeAll
        static void prepare(KubernetesClient client) {
            shop(client, "kube-public", "set-up");
            assertThatThrownBy(() -> shop(client, "kube-public", "Bad_Name"))
                    .hasMessageContaining("invalid");
        }

        @Test
        @Order(1)
        void passes(JarnetesCluster cluster, KubernetesClient client) {
            assertThatThrownBy(() ->
                            Manifests.load(
                                    cluster,
                                    List.of("needs-conversion.yaml"),
                                    () -> {},
                                    JarnetesCluster.PATIENCE))
                    .hasMessageEndingWith("in the test, after redirectWebhooks");
            shop(client, "default", "earlier");
            create(
                    client,
                    "default",
                    "networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a}, spec: {podSelector: {}}");
            create(
                    client,
                    "default",
                    "v1, kind: Pod, metadata: {name: db}, spec: {nodeName: node-0, containers: [{name: c, image: db}]}");
            PodResource pod = client.pods().inNamespace("default").withName("db");
            assertThatThrownBy(() ->
                            pod.withReadyWaitTimeout(0).redirectingOutput().exec("ls").close())
                    .isInstanceOf(KubernetesClientException.class);
            pod.withGracePeriod(0).delete();
            assertThat(client.namespaces().withName("default").get().getMetadata().getLabels())
                    .containsKey("shops");
        }

        @Test
        @Order(2)
        void inItsNamespace(KubernetesClient client, @TestNamespace String namespace) {
            create(
                    client,
                    namespace,
                    "v1, kind: Secret, metadata: {name: a}, stringData: {password: hunter2}");
            create(
                    client,
                    namespace,
                    "v1, kind: Event, metadata: {name: a}, type: Warning, reason: NoLogin, message: tried hunter2,"
                            + " involvedObject: {kind: Shop, name: mine, namespace: "
                            + namespace
                            + "}");
            for (String weak :
                    List.of(
                            "Secret, data: {password: bmV2ZXI=}",
                            "ConfigMap, data: {password: hunter2}")) {
                assertThatThrownBy(() ->
                                create(
                                        client,
                                        namespace,
                                        "v1, metadata: {name: weak}, kind: " + weak))
                        .hasMessageContaining("too weak");
            }
            KubernetesClient jane =
                    client.newClient(
                                    new RequestConfigBuilder(
                                                    client.getConfiguration().getRequestConfig())
                                            .withImpersonateUsername("jane")
                                            .build())
                            .adapt(KubernetesClient.class);
            assertThatThrownBy(() -> jane.secrets().inAnyNamespace().list())
                    .hasMessageContaining("forbidden");
            failWithShop(client, namespace, "mine");
        }

        @Test
        void withoutANamespace(KubernetesClient client) {
            failWithShop(client, "default", "later");
        }

        @Test
        void aborted(KubernetesClient client, @TestNamespace String namespace) {
            shop(client, namespace, "aborted");
            throw new TestAbortedException();
        }

        @TestFactory
        DynamicTest factory(KubernetesClient client, @TestNamespace String namespace) {
            return DynamicTest.dynamicTest("a", () -> failWithShop(client, namespace, "dynamic"));
        }

        @AfterEach
        void cleanUp(KubernetesClient client) {
            client.genericKubernetesResources("example.org/v1", "Shop")
                    .inNamespace("default")
                    .withName("later")
                    .delete();
        }
    }

    @JarnetesTest(load = "shop-operator", flags = IGNORED_GATE)
    static class BeforeEachCase {
        @BeforeEach
        void prepare(KubernetesClient client, @TestNamespace String namespace) {
            failWithShop(client, namespace, "each");
        }

        @Test
        void test() {}
    }

    @JarnetesTest(load = "shop-operator", flags = IGNORED_GATE)
    static class BeforeAllCase {
        @BeforeAll
        static void prepare(KubernetesClient client, @TestNamespace String namespace) {
            failWithShop(client, namespace, "all");
        }

        @Test
        void test() {}
    }

    /** Removes the evidence, as the Java Operator SDK's extension does. */
    static final class CleanUp implements AfterEachCallback, AfterAllCallback {
        @Override
        public void afterEach(ExtensionContext context) {
            TestClusters.running(context)
                    .orElseThrow()
                    .client()
                    .genericKubernetesResources("example.org/v1", "Shop")
                    .inNamespace("default")
                    .delete();
        }

        @Override
        public void afterAll(ExtensionContext context) {
            afterEach(context);
        }
    }

    @JarnetesTest(load = "shop-operator", flags = IGNORED_GATE)
    static class AfterCase {
        @RegisterExtension static final CleanUp CLEAN_UP = new CleanUp();

        @Test
        void test() {}

        @AfterEach
        void check(KubernetesClient client) {
            failWithShop(client, "default", "after-each");
        }

        @AfterAll
        static void checkAll(KubernetesClient client) {
            failWithShop(client, "default", "after-all");
        }
    }
}
