package io.jarnetes.testing;

import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * The JUnit extension that prints a {@link Report} for the first failure of a test or class. It
 * does so at once, because clean-up methods would remove the evidence.
 */
final class FailureReporter
        implements BeforeAllCallback,
                BeforeEachCallback,
                AfterTestExecutionCallback,
                AfterEachCallback,
                AfterAllCallback,
                LifecycleMethodExecutionExceptionHandler,
                InvocationInterceptor {

    private static final ExtensionContext.Namespace STARTS =
            ExtensionContext.Namespace.create(FailureReporter.class);

    @Override
    public void beforeAll(ExtensionContext context) {
        beforeEach(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        context.getStore(STARTS).put(context.getUniqueId(), Instant.now());
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        context.getExecutionException().ifPresent(failure -> report(context, failure));
    }

    /** Covers failures in other extensions, such as one that starts an operator. */
    @Override
    public void afterEach(ExtensionContext context) {
        afterTestExecution(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        afterTestExecution(context);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure)
            throws Throwable {
        report(context, failure);
        throw failure;
    }

    @Override
    public void handleBeforeEachMethodExecutionException(
            ExtensionContext context, Throwable failure) throws Throwable {
        report(context, failure);
        throw failure;
    }

    /** Dynamic tests get no callbacks, and their factory passes even if they fail. */
    @Override
    public void interceptDynamicTest(
            Invocation<Void> test, DynamicTestInvocationContext dynamic, ExtensionContext context)
            throws Throwable {
        try {
            test.proceed();
        } catch (Throwable failure) {
            ExtensionContext factory = context;
            while (factory.getTestMethod().isEmpty()) {
                factory = factory.getParent().orElseThrow();
            }
            report(factory, failure);
            throw failure;
        }
    }

    private static void report(ExtensionContext context, Throwable failure) {
        // JUnit also aborts a test for the assumptions of JUnit 4, which may not be present.
        if (failure instanceof TestAbortedException
                || failure.getClass().getName().endsWith(".AssumptionViolatedException")) {
            return;
        }
        Instant start = context.getStore(STARTS).remove(context.getUniqueId(), Instant.class);
        if (start == null) {
            return;
        }
        try {
            TestClusters.running(context).ifPresent(cluster -> print(context, cluster, start));
        } catch (RuntimeException e) {
            // JUnit's store repeats the error of a cluster or namespace that couldn't be made.
            // The test has failed with that error already.
        }
    }

    private static void print(ExtensionContext context, JarnetesCluster cluster, Instant start) {
        Set<String> own = OwnNamespace.find(cluster, context).map(Set::of).orElse(Set.of());
        String report =
                Report.onTest(cluster, new Report.Scope(own, cluster.testNamespaces(), start));
        if (!report.isEmpty()) {
            String name =
                    context.getRequiredTestClass().getSimpleName()
                            + context.getTestMethod()
                                    .map(method -> "." + method.getName())
                                    .orElse("");
            System.err.println("jarnetes: the cluster when " + name + " failed:\n" + report);
        }
    }
}
