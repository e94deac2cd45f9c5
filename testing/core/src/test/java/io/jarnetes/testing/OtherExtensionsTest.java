package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Runs classes whose other extensions create clients before ours is called. */
@Tag("packages")
class OtherExtensionsTest {

    private static final List<KubernetesClient> CLIENTS = new CopyOnWriteArrayList<>();
    private static final Phaser BOTH = new Phaser(2);
    private static final AtomicBoolean SKIPPED = new AtomicBoolean();

    @AfterAll
    static void closeClients() {
        CLIENTS.forEach(KubernetesClient::close);
    }

    @Test
    void earlyClientsReachTheClusterOfTheirClass() {
        List<ProcessHandle> before = ProcessHandle.current().children().toList();
        String told =
                Stderr.of(() ->
                        run(
                                false,
                                12,
                                DisabledCase.class,
                                SkippedCase.class,
                                ApplicationFirstCase.class,
                                InheritingCase.class,
                                InitialiserCase.class,
                                ParametersCase.class));
        assertThat(told)
                .containsOnlyOnce("@JarnetesTest(exclusive = true)")
                .containsOnlyOnce("may have a client for another cluster")
                .contains("OtherSettings.NESTED may have");
        assertThat(ProcessHandle.current().children().toList()).isSubsetOf(before);
        assertThatThrownBy(Base.OPERATOR::cluster).hasMessageContaining("the cluster has ended");
        // A cluster with these flags would have failed with another message.
        assertThatThrownBy(DisabledCase.OPERATOR::cluster)
                .hasMessageContaining("while no @JarnetesTest");
    }

    @Test
    void aClientThatMayBelongToEitherOfTwoClustersIsRefused() {
        run(true, 0, LeftCase.class, RightCase.class);
    }

    private static void run(boolean parallel, int tests, Class<?>... classes) {
        String prefix = "junit.jupiter.execution.parallel.";
        EngineTestKit.Builder builder =
                EngineTestKit.engine("junit-jupiter")
                        .configurationParameter(prefix + "enabled", String.valueOf(parallel))
                        .configurationParameter(prefix + "config.strategy", "fixed")
                        .configurationParameter(prefix + "config.fixed.parallelism", "3")
                        .configurationParameter(prefix + "mode.classes.default", "concurrent");
        for (Class<?> type : classes) {
            builder.selectors(selectClass(type));
        }
        EngineExecutionResults results = builder.execute();
        assertThat(results.allEvents().failed().list()).isEmpty();
        assertThat(results.testEvents().succeeded().count()).isEqualTo(tests);
    }

    private static String identity(KubernetesClient client) {
        return client.namespaces().withName("default").get().getMetadata().getUid();
    }

    /** Creates its client as the Java Operator SDK's extension does. */
    static class Operator implements Extension {
        final KubernetesClient client = new KubernetesClientBuilder().build();

        Operator() {
            CLIENTS.add(client);
            // A failure of this test must not reach the developer's cluster.
            assertThat(System.getProperty("kubeconfig")).contains("jarnetes-");
        }

        String cluster() {
            return identity(client);
        }
    }

    abstract static class NeverRuns {
        @Test
        void neverRuns() {
            throw new AssertionError("the class is skipped");
        }
    }

    @Disabled("as a user's class may be")
    @JarnetesTest(flags = "--nope")
    static class DisabledCase extends NeverRuns {
        @RegisterExtension static final Operator OPERATOR = new Operator();
    }

    @ExtendWith(Application.class)
    @JarnetesTest(nodes = 5)
    @EnabledIfSystemProperty(named = "never.set", matches = "true")
    static class SkippedCase extends NeverRuns {
        @RegisterExtension static final Extension INITIALISES_THE_CLASS = new Extension() {};

        static {
            SKIPPED.set(true);
        }
    }

    /** Starts in beforeAll, as Quarkus does. */
    static class Application implements BeforeAllCallback {
        static String cluster = "";

        @Override
        public void beforeAll(ExtensionContext context) {
            assertThat(TestClusters.running(context)).isPresent();
            cluster = new Operator().cluster();
        }
    }

    @ExtendWith(Application.class)
    @JarnetesTest(nodes = 1)
    static class ApplicationFirstCase {
        @Test
        void hasTheSameCluster(KubernetesClient client) {
            assertThat(Application.cluster).isEqualTo(identity(client));
            assertThat(SKIPPED).isTrue();
            JarnetesTest skipped = SkippedCase.class.getAnnotationsByType(JarnetesTest.class)[0];
            assertThat(LazyCluster.of(skipped).running()).isEmpty();
        }
    }

    abstract static class Base {
        @RegisterExtension static final Operator OPERATOR = new Operator();

        @Nested
        class Inner {
            @Test
            void hasTheSubclassesCluster(KubernetesClient client) {
                assertThat(OPERATOR.cluster()).isEqualTo(identity(client));
            }
        }
    }

    @JarnetesTest(nodes = 1)
    @Retention(RetentionPolicy.RUNTIME)
    @interface OneNode {}

    @OneNode
    static class InheritingCase extends Base {
        @Test
        void watchesWork() {
            try (SharedIndexInformer<Node> nodes = OPERATOR.client.nodes().inform()) {
                assertThat(nodes.getStore().listKeys()).containsExactly("node-0");
            }
        }

        @Test
        void theAddressAloneGivesNoPermissions() {
            ConfigBuilder config =
                    AdminConfig.unencrypted()
                            .withMasterUrl(OPERATOR.client.getMasterUrl().toString())
                            .withOauthToken("other");
            try (KubernetesClient stranger =
                    new KubernetesClientBuilder().withConfig(config.build()).build()) {
                assertThatThrownBy(() -> identity(stranger)).hasMessageContaining("Unauthorized");
            }
        }
    }

    @JarnetesTest(apiOnly = true, exclusive = true)
    abstract static class AnnotatedBase {
        @RegisterExtension static final Operator OPERATOR = new Operator();
        static final String CLUSTER = OPERATOR.cluster();
    }

    static class InitialiserCase extends AnnotatedBase {
        @AfterAll
        static void anExclusiveClusterCanBeClosed(
                JarnetesCluster cluster, @TestNamespace String namespace) {
            KubernetesClient client = cluster.client();
            SharedIndexInformer<Node> nodes = client.nodes().inform();
            client.close();
            assertThat(nodes.isRunning()).isFalse();
            assertThat(cluster.client().namespaces().withName(namespace).get()).isNotNull();

            cluster.close();
            assertThat(cluster.ca()).doesNotExist();
        }

        @Test
        void hasTheClusterThatTheInitialiserUsed(KubernetesClient client) {
            assertThat(identity(client)).isEqualTo(CLUSTER).isNotEqualTo(Application.cluster);
        }

        @Nested
        @OneNode
        class OtherSettings {
            @RegisterExtension static final Operator NESTED = new Operator();
            @RegisterExtension final Operator instance = new Operator();

            @Test
            void needsAnInstanceField(KubernetesClient client) {
                assertThat(instance.cluster()).isEqualTo(identity(client)).isNotEqualTo(CLUSTER);
            }
        }
    }

    private static void awaitTheOther() {
        try {
            BOTH.awaitAdvanceInterruptibly(BOTH.arrive(), 5, TimeUnit.MINUTES);
        } catch (InterruptedException | TimeoutException e) {
            throw new AssertionError("the classes don't run in parallel", e);
        }
    }

    private static Operator refusedBesideAnother() {
        awaitTheOther();
        try {
            Operator operator = new Operator();
            assertThatThrownBy(operator::cluster).hasMessageContaining("parallel classes");
            return operator;
        } finally {
            awaitTheOther();
        }
    }

    @Disabled("only its initialiser matters")
    @JarnetesTest(nodes = 3)
    static class LeftCase extends NeverRuns {
        @RegisterExtension static final Operator OPERATOR = refusedBesideAnother();
    }

    @Disabled("only its initialiser matters")
    @JarnetesTest(nodes = 4)
    static class RightCase extends NeverRuns {
        @RegisterExtension static final Operator OPERATOR = refusedBesideAnother();
    }
}
