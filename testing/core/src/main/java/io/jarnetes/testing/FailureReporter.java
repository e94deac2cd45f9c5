package io.jarnetes.testing;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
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

    private static final ExtensionContext.Namespace RUNS =
            ExtensionContext.Namespace.create(FailureReporter.class);

    /** One run of a test or class. */
    private static final class Run {
        final Instant start = Instant.now();
        final CompletableFuture<Instant> firstTest = new CompletableFuture<>();
        final AtomicBoolean reported = new AtomicBoolean();
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        beforeEach(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        Run run = new Run();
        context.getStore(RUNS).put(context.getUniqueId(), run);
        enclosing(context).forEach(outer -> outer.firstTest.complete(run.start));
    }

    private static Optional<Run> run(ExtensionContext context) {
        return Optional.ofNullable(context.getStore(RUNS).get(context.getUniqueId(), Run.class));
    }

    private static Stream<Run> enclosing(ExtensionContext context) {
        return context.getParent().stream()
                .flatMap(parent -> Stream.concat(run(parent).stream(), enclosing(parent)));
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

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure)
            throws Throwable {
        report(context, failure);
        throw failure;
    }

    @Override
    public void handleAfterAllMethodExecutionException(ExtensionContext context, Throwable failure)
            throws Throwable {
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
        Run run = run(context).orElse(null);
        if (run == null || run.reported.getAndSet(true)) {
            return;
        }
        try {
            TestClusters.running(context).ifPresent(cluster -> print(context, cluster, run.start));
        } catch (RuntimeException e) {
            // JUnit's store repeats the error of a cluster or namespace that couldn't be made.
            // The test has failed with that error already.
        }
    }

    private static void print(ExtensionContext context, JarnetesCluster cluster, Instant start) {
        Set<String> own = OwnNamespace.find(cluster, context).map(Set::of).orElse(Set.of());
        List<ReportScope.SetUp> setUps =
                enclosing(context)
                        .map(outer ->
                                new ReportScope.SetUp(outer.start, outer.firstTest.getNow(start)))
                        .toList();
        String report =
                Report.onTest(
                        cluster, new ReportScope(own, cluster.testNamespaces(), start, setUps));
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
