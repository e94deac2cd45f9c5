package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.kubernetes.client.openapi.ApiException;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import io.kubernetes.client.util.ClientBuilder;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;

/**
 * Runs test classes in a JVM whose developer has a cluster: a decoy, which is a listener on
 * loopback that must get no connection.
 */
@Tag("packages")
class DefaultClientTest {

    private static final String DECOY =
            """
            current-context: real
            contexts: [{name: real, context: {cluster: real, user: real, namespace: real}}]
            clusters: [{name: real, cluster: {server: 'http://127.0.0.1:PORT'}}]
            users: [{name: real, user: {token: real}}]
            """;

    @TempDir Path home;

    @Test
    void theKubeconfigAtHomeIsNeverUsed() throws Exception {
        runBesideDecoy("all", Map.of());
    }

    @Test
    void aClassFailsIfTheOfficialClientWouldFindACluster() throws Exception {
        assertThat(runBesideDecoy("official", Map.of()))
                .contains("would reach the real cluster of " + home.resolve(".kube/config"));
    }

    @Test
    void theRecommendedVariableHidesTheKubeconfigFromTheOfficialClient() throws Exception {
        Path empty = Files.writeString(home.resolve("no-cluster.kubeconfig"), "kind: Config\n");
        runBesideDecoy("official-hidden", Map.of("KUBECONFIG", empty.toString()));
    }

    @Test
    void variablesAreNeverUsed() throws Exception {
        runBesideDecoy(
                "basic",
                Map.of(
                        "KUBECONFIG",
                        home.resolve(".kube/config").toString(),
                        "KUBERNETES_MASTER",
                        "http://127.0.0.1:PORT",
                        "KUBERNETES_SERVICE_HOST",
                        "127.0.0.1",
                        "KUBERNETES_SERVICE_PORT",
                        "PORT",
                        "KUBERNETES_AUTH_TRYKUBECONFIG",
                        "false",
                        "KUBERNETES_AUTH_TRYSERVICEACCOUNT",
                        "false",
                        "KUBERNETES_TRYNAMESPACEPATH",
                        "false",
                        "KUBERNETES_AUTH_TOKEN",
                        "real",
                        "KUBERNETES_NAMESPACE",
                        "real",
                        "HTTPS_PROXY",
                        "http://127.0.0.1:PORT"));
    }

    private String runBesideDecoy(String cases, Map<String, String> variables) throws Exception {
        try (ServerSocketChannel decoy = ServerSocketChannel.open()) {
            decoy.bind(new InetSocketAddress("127.0.0.1", 0)).configureBlocking(false);
            String port = String.valueOf(decoy.socket().getLocalPort());
            Files.writeString(
                    Files.createDirectory(home.resolve(".kube")).resolve("config"),
                    DECOY.replace("PORT", port));
            ProcessBuilder builder =
                    new ProcessBuilder(
                                    Path.of(System.getProperty("java.home"), "bin", "java")
                                            .toString(),
                                    "-XX:TieredStopAtLevel=1",
                                    "-XX:+UseSerialGC",
                                    "-Duser.home=" + home,
                                    "-Djava.io.tmpdir=" + home,
                                    "-Djarnetes.runtime="
                                            + System.getProperty("jarnetes.runtime", ""),
                                    DefaultClientTest.class.getName(),
                                    port,
                                    cases)
                            .redirectErrorStream(true);
            Map<String, String> env = builder.environment();
            env.keySet().removeIf(name -> name.matches("(?i)KUBE.*|.*_PROXY"));
            env.put(
                    "CLASSPATH",
                    Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                            .filter(jar ->
                                    cases.startsWith("official") || !jar.contains("client-java"))
                            .collect(Collectors.joining(File.pathSeparator)));
            env.put("HOME", home.toString());
            variables.forEach((name, value) -> env.put(name, value.replace("PORT", port)));
            Process tests = builder.start();
            String output =
                    new String(tests.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(tests.waitFor()).as(output).isZero();
            assertThat(decoy.accept()).isNull();
            return output;
        }
    }

    public static void main(String[] args) {
        try {
            if (args[1].equals("official-hidden")) {
                succeed(run(OfficialCase.class), 1);
            } else if (args[1].equals("official")) {
                assertThat(
                                launch(
                                                OfficialCase.class,
                                                EarlyOfficialCase.class,
                                                SkippedCase.class)
                                        .getFailures())
                        .hasSize(2)
                        .allSatisfy(failure -> System.out.println(failure.getException()));
            } else {
                runCases("http://127.0.0.1:" + args[0] + "/", args[1].equals("all"));
            }
        } catch (RuntimeException | AssertionError e) {
            e.printStackTrace();
            System.exit(1);
        }
        System.exit(0);
    }

    private static void runCases(String decoy, boolean all) {
        System.setProperty("jarnetes.defaultClient", "false");
        succeed(run(UnguardedCase.class), 1);
        assertThat(Config.autoConfigure(null).getMasterUrl()).isEqualTo(decoy);
        System.clearProperty("jarnetes.defaultClient");

        assertThat(launch(EarlierCase.class, SkippedCase.class).getTestsSucceededCount()).isOne();

        EngineExecutionResults broken = run(BrokenCase.class);
        assertThat(broken.testEvents().started().count()).isZero();
        assertThat(broken.containerEvents().failed().list())
                .singleElement()
                .asString()
                .contains("unknown flag: --nope");
        assertThat(BrokenCase.refusals).isEqualTo(2);

        succeed(run(ApplicationCase.class), 1);
        assertLeadsNowhere();
        if (all) {
            succeed(run(OneCase.class, OtherCase.class), 2);
        }
    }

    private static EngineExecutionResults run(Class<?>... classes) {
        String parallel = "junit.jupiter.execution.parallel.";
        EngineTestKit.Builder builder =
                EngineTestKit.engine("junit-jupiter")
                        .configurationParameter(parallel + "enabled", "true")
                        .configurationParameter(parallel + "config.strategy", "fixed")
                        .configurationParameter(parallel + "config.fixed.parallelism", "3")
                        .configurationParameter(
                                parallel + "mode.classes.default",
                                classes.length > 1 ? "concurrent" : "same_thread");
        for (Class<?> type : classes) {
            builder.selectors(selectClass(type));
        }
        return builder.execute();
    }

    /**
     * Unlike the test kit, the launcher calls our listeners. Classes run in order of their names.
     */
    private static TestExecutionSummary launch(Class<?>... classes) {
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(
                                        Stream.of(classes).map(type -> selectClass(type)).toList())
                                .configurationParameter(
                                        ClassOrderer.DEFAULT_ORDER_PROPERTY_NAME,
                                        ClassOrderer.ClassName.class.getName())
                                .build(),
                        results);
        return results.getSummary();
    }

    private static void succeed(EngineExecutionResults results, int tests) {
        assertThat(results.allEvents().failed().list()).isEmpty();
        assertThat(results.testEvents().succeeded().count()).isEqualTo(tests);
    }

    private static void assertLeadsNowhere() {
        try (KubernetesClient client = new KubernetesClientBuilder().build()) {
            assertThatThrownBy(() -> client.namespaces().list())
                    .hasMessageContaining("Jarnetes keeps default clients away");
        }
    }

    /** Spring would keep an application of such a class for those that follow. */
    static class EarlierCase {
        @Test
        void createsAClient() {
            assertLeadsNowhere();
        }
    }

    @JarnetesTest
    @Disabled("only its place in the plan matters")
    static class SkippedCase extends EarlierCase {}

    @JarnetesTest(apiOnly = true)
    static class OfficialCase {
        @Test
        void findsNoServer() {
            assertThatThrownBy(OfficialCase::request)
                    .hasMessageContaining("No server in kubeconfig");
        }

        static void request() {
            try {
                new CoreV1Api(ClientBuilder.defaultClient()).listNamespace().execute();
            } catch (IOException | ApiException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    static class EarlyOfficialCase extends OfficialCase {
        @RegisterExtension static final AfterAllCallback EARLY = context -> {};

        static {
            request();
        }
    }

    @JarnetesTest
    static class UnguardedCase {
        @Test
        void needsNoCluster() {
            assertThat(System.getProperty("kubeconfig")).isNull();
        }
    }

    @JarnetesTest(flags = "--nope")
    static class BrokenCase {
        static int refusals;

        /** JUnit initialises a class with such a field before any callback. */
        @RegisterExtension static final AfterAllCallback EARLY = context -> application();

        static {
            application();
        }

        static void application() {
            assertLeadsNowhere();
            refusals++;
        }

        @Test
        void neverRuns() {
            throw new AssertionError("there is no cluster");
        }
    }

    @JarnetesTest(apiOnly = true)
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class ApplicationCase {
        private static final KubernetesClient EARLY = new KubernetesClientBuilder().build();

        @RegisterExtension
        static final AfterAllCallback OPERATOR =
                context -> {
                    assertThat(EARLY.services().withName("kubernetes").get()).isNotNull();
                    EARLY.close();
                };

        private final KubernetesClient application = new KubernetesClientBuilder().build();

        @Test
        void findsTheCluster(KubernetesClient client, @TestNamespace String namespace) {
            try (application) {
                assertThat(application.namespaces().withName(namespace).get()).isNotNull();
                assertThat(application.getNamespace()).isEqualTo("default");
                assertThat(Config.autoConfigure("real").getMasterUrl())
                        .endsWith(":" + client.getMasterUrl().getPort() + "/");
            }
            Config other = new ConfigBuilder().withOauthToken("other").build();
            try (KubernetesClient stranger =
                    new KubernetesClientBuilder().withConfig(other).build()) {
                assertThatThrownBy(() -> stranger.namespaces().list())
                        .hasMessageContaining("Unauthorized");
            }
        }
    }

    private static final CyclicBarrier BOTH = new CyclicBarrier(2);

    private static void assertLeadsNowhereWhileBothRun() throws Exception {
        BOTH.await(5, TimeUnit.MINUTES);
        assertLeadsNowhere();
        BOTH.await(5, TimeUnit.MINUTES);
    }

    @JarnetesTest(apiOnly = true)
    static class OneCase {
        @Test
        void runsBesideAnother() throws Exception {
            assertLeadsNowhereWhileBothRun();
        }
    }

    @JarnetesTest(apiOnly = true, exclusive = true)
    static class OtherCase extends OneCase {}
}
