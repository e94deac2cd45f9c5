package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.util.List;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Extensions above our annotation. They need a real launcher, because the test kit has no
 * listeners.
 */
@Tag("packages")
class AnnotationOrderTest {

    private static volatile String seen = "";

    @Test
    void eachExtensionReachesTheClusterOfItsClass() {
        List<ProcessHandle> before = ProcessHandle.current().children().toList();
        TestExecutionSummary summary =
                run(
                        false,
                        ConditionCase.class,
                        SkippedCase.class,
                        ConstructorCase.class,
                        OuterCase.class);
        assertThat(summary.getFailures()).extracting(each -> each.getException()).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(3);
        assertThat(summary.getTestsSkippedCount()).isOne();
        assertThat(ProcessHandle.current().children().toList()).isSubsetOf(before);
    }

    @Test
    void parallelClassesWithOneClusterNeedNoOrder() {
        assertThat(run(true, ConditionCase.class, OuterCase.class).getTestsSucceededCount())
                .isEqualTo(2);
    }

    @Test
    void parallelClassesWithDifferentClustersAreToldTheOrder() {
        assertThat(
                        run(true, ConditionCase.class, DisabledCase.class)
                                .getFailures()
                                .get(0)
                                .getException())
                .hasMessageContaining("Put @JarnetesTest first");
    }

    /** With {@code parallel}, JUnit uses its thread pool, but still runs one class at a time. */
    private static TestExecutionSummary run(boolean parallel, Class<?>... classes) {
        var request =
                LauncherDiscoveryRequestBuilder.request()
                        .configurationParameter(
                                "junit.jupiter.execution.parallel.enabled",
                                String.valueOf(parallel));
        for (Class<?> type : classes) {
            request.selectors(selectClass(type));
        }
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request.build(), listener);
        return listener.getSummary();
    }

    private static KubernetesClient defaultClient() {
        // A failure of this test must not reach the developer's cluster.
        assertThat(System.getProperty("kubeconfig")).contains("jarnetes-");
        return new KubernetesClientBuilder().build();
    }

    private static String identity(KubernetesClient client) {
        return client.namespaces().withName("default").get().getMetadata().getUid();
    }

    static class NeedsNoNodes implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            if (context.getTestMethod().isEmpty()) {
                try (KubernetesClient client = defaultClient()) {
                    seen = identity(client);
                    if (!client.nodes().list().getItems().isEmpty()) {
                        return ConditionEvaluationResult.disabled("there are nodes");
                    }
                }
            }
            return ConditionEvaluationResult.enabled("there are no nodes");
        }
    }

    static class AsksAtOnce implements Extension {
        AsksAtOnce() {
            try (KubernetesClient client = defaultClient()) {
                seen = identity(client);
            }
        }
    }

    abstract static class Base {
        @Test
        void hasTheClusterThatTheExtensionSaw(KubernetesClient client) {
            assertThat(identity(client)).isEqualTo(seen);
        }
    }

    @ExtendWith(NeedsNoNodes.class)
    @JarnetesTest(apiOnly = true)
    static class ConditionCase extends Base {}

    @ExtendWith(NeedsNoNodes.class)
    @JarnetesTest(exclusive = true)
    static class SkippedCase extends Base {}

    @Disabled("only its settings matter")
    static class DisabledCase extends SkippedCase {}

    @ExtendWith(AsksAtOnce.class)
    @JarnetesTest(apiOnly = true)
    static class ConstructorCase extends Base {}

    static class OuterCase {
        @Nested
        @ExtendWith(NeedsNoNodes.class)
        @JarnetesTest(apiOnly = true)
        class Inner extends Base {}
    }
}
