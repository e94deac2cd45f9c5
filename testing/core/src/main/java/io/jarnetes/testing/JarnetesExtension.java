package io.jarnetes.testing;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.lang.reflect.Constructor;
import java.lang.reflect.Parameter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * The JUnit extension behind {@link JarnetesTest}. It implements only interfaces of JUnit 5.5,
 * because JUnit may silently skip a class whose extension it can't load.
 */
final class JarnetesExtension
        implements ExecutionCondition,
                BeforeAllCallback,
                InvocationInterceptor,
                BeforeEachCallback,
                ParameterResolver,
                AfterTestExecutionCallback {

    static final String KEEP = "jarnetes.keep";

    private static final Namespace NAMESPACE = Namespace.create(JarnetesExtension.class);

    /** Ends a class's use of the default client, after all extensions are done with the class. */
    @SuppressWarnings("deprecation") // what JUnit before 5.13 closes
    private record Claim(ExtensionContext owner) implements Store.CloseableResource, AutoCloseable {
        @Override
        public void close() {
            DefaultClient.JVM.release(owner);
        }
    }

    /** JUnit creates us before it initialises the test class, or calls any other extension. */
    private final StartingClass starting = StartingClass.forExtension();

    private volatile boolean checked;

    JarnetesExtension() {
        // Other classes are checked with the conditions, so that a skipped one doesn't fail.
        if (starting.mayRunCodeEarly()) {
            OfficialClient.requireNoRealCluster(starting.loader());
        }
    }

    /**
     * This is the only call that precedes every extension's beforeAll, where Quarkus starts its
     * application. It usually starts no cluster, because another condition may still skip the
     * class.
     */
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (DefaultClient.isWanted()
                && context.getTestMethod().isEmpty()
                && !AnnotationSupport.isAnnotated(context.getRequiredTestClass(), Disabled.class)) {
            announce(context);
            if (anotherExtensionStartsFirst(context.getRequiredTestClass())) {
                startEarly(context);
            }
        }
        return ConditionEvaluationResult.enabled("@JarnetesTest skips nothing");
    }

    /**
     * Whether another extension's beforeAll precedes ours, and none exists only to skip classes.
     */
    private static boolean anotherExtensionStartsFirst(Class<?> test) {
        boolean beforeOurs = true;
        boolean late = false;
        for (ExtendWith declared :
                AnnotationSupport.findRepeatableAnnotations(test, ExtendWith.class)) {
            for (Class<?> extension : declared.value()) {
                beforeOurs &= extension != JarnetesExtension.class;
                if (BeforeAllCallback.class.isAssignableFrom(extension)) {
                    late |= beforeOurs;
                } else if (ExecutionCondition.class.isAssignableFrom(extension)) {
                    return false;
                }
            }
        }
        return late;
    }

    /** Spares an application's first request the wait, which its time limits may not allow. */
    private void startEarly(ExtensionContext context) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        // Quarkus sets the application's loader only after the conditions.
        thread.setContextClassLoader(context.getRequiredTestClass().getClassLoader());
        try {
            claim(context);
        } catch (JarnetesException e) {
            // The cluster remembers this, and beforeAll reports it.
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        claim(context);
        if (DefaultClient.isWanted()) {
            LazyCluster cluster = TestClusters.of(context);
            LazyCluster outer = DefaultClient.JVM.claimAround(context).orElse(cluster);
            StaleClientWarnings.JVM
                    .check(context.getRequiredTestClass(), cluster, outer)
                    .forEach(Warnings::print);
        }
    }

    /** With one instance for all tests, the instance and its application precede beforeAll. */
    @Override
    public <T> T interceptTestClassConstructor(
            Invocation<T> invocation,
            ReflectiveInvocationContext<Constructor<T>> constructor,
            ExtensionContext context)
            throws Throwable {
        claim(context);
        return invocation.proceed();
    }

    /** The class has a new cluster if the first one was kept after a failure. */
    @Override
    public void beforeEach(ExtensionContext context) {
        claim(context);
    }

    /** Starts the class's cluster, and leads default clients directly to it. */
    private void claim(ExtensionContext context) {
        if (DefaultClient.isWanted()) {
            ExtensionContext owner = TestClusters.classContext(context);
            LazyCluster cluster = announce(owner);
            cluster.get();
            DefaultClient.JVM.claim(owner, cluster);
        }
    }

    /** Leads default clients to the class's cluster, which their first request would start. */
    private LazyCluster announce(ExtensionContext owner) {
        if (!checked) {
            OfficialClient.requireNoRealCluster(owner.getRequiredTestClass().getClassLoader());
            checked = true;
        }
        LazyCluster cluster = TestClusters.of(owner, starting::clusterFor);
        owner.getStore(NAMESPACE)
                .getOrComputeIfAbsent(owner.getUniqueId(), key -> new Claim(owner));
        // Parallel classes must never see this class as neither starting nor running.
        synchronized (DefaultClient.JVM) {
            starting.name(owner.getRequiredTestClass(), cluster);
            DefaultClient.JVM.claim(owner, cluster);
        }
        return cluster;
    }

    @Override
    public boolean supportsParameter(ParameterContext context, ExtensionContext extension) {
        if (context.getDeclaringExecutable() instanceof Constructor) {
            // Spring starts its application for such a parameter, before the constructor's call.
            claim(extension);
        }
        Parameter parameter = context.getParameter();
        Class<?> type = parameter.getType();
        if (context.isAnnotated(TestNamespace.class)) {
            return type == String.class;
        }
        boolean known =
                type == KubernetesClient.class
                        || type == JarnetesCluster.class
                        || type == EtcdAccess.class
                        // A Path with an annotation, such as @TempDir, belongs to another
                        // extension.
                        || type == Path.class && parameter.getAnnotations().length == 0;
        return known && !OtherResolvers.support(context, extension);
    }

    @Override
    public Object resolveParameter(ParameterContext context, ExtensionContext extension) {
        JarnetesCluster cluster = TestClusters.of(extension).get();
        Class<?> type = context.getParameter().getType();
        if (type == String.class) {
            return OwnNamespace.of(cluster, extension);
        }
        if (type == KubernetesClient.class) {
            return cluster.client();
        }
        if (type == EtcdAccess.class) {
            return cluster.etcd();
        }
        return type == Path.class ? cluster.kubeconfig() : cluster;
    }

    /**
     * Keeps the cluster after the first failure, if that is wanted, so that a person can examine
     * it; other tests get a new one.
     */
    @Override
    public void afterTestExecution(ExtensionContext context) {
        if (context.getExecutionException().isEmpty()
                || !TestClusters.annotation(context).keepAfterFailure()
                        && !Boolean.getBoolean(KEEP)) {
            return;
        }
        AtomicBoolean kept =
                context.getRoot()
                        .getStore(NAMESPACE)
                        .getOrComputeIfAbsent(
                                KEEP, key -> new AtomicBoolean(), AtomicBoolean.class);
        Optional<JarnetesCluster> cluster = TestClusters.running(context);
        if (cluster.isPresent() && kept.compareAndSet(false, true)) {
            System.err.println(context.getDisplayName() + " failed. " + cluster.get().keep());
            TestClusters.of(context).abandon();
        }
    }
}
