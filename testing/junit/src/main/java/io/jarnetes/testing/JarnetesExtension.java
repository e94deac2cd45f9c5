package io.jarnetes.testing;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.lang.reflect.Parameter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.platform.commons.support.AnnotationSupport;

/** The JUnit extension behind {@link JarnetesTest}. */
final class JarnetesExtension
        implements BeforeAllCallback,
                TestInstancePreConstructCallback,
                BeforeEachCallback,
                ParameterResolver,
                AfterTestExecutionCallback {

    static final String KEEP = "jarnetes.keep";

    private static final Namespace NAMESPACE = Namespace.create(JarnetesExtension.class);

    /** Closes the cluster after the run, or after the class if that has an exclusive one. */
    @SuppressWarnings("deprecation") // what JUnit before 5.13 closes
    private record Held(JarnetesCluster cluster) implements Store.CloseableResource, AutoCloseable {
        @Override
        public void close() {
            cluster.close();
        }
    }

    /**
     * The place in JUnit's stores where a cluster is kept, so that classes with equal settings find
     * the same one.
     */
    private record Place(Store store, Object key) {}

    /** Ends a class's use of the default client, after all extensions are done with the class. */
    @SuppressWarnings("deprecation") // what JUnit before 5.13 closes
    private record Claim(ExtensionContext owner) implements Store.CloseableResource, AutoCloseable {
        @Override
        public void close() {
            DefaultClient.JVM.release(owner);
        }
    }

    /** JUnit calls this before it initialises the test class, or calls any other extension. */
    JarnetesExtension() {
        DefaultClient.JVM.publish();
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        claim(context);
    }

    /** With one instance for all tests, the instance and its application precede beforeAll. */
    @Override
    public void preConstructTestInstance(
            TestInstanceFactoryContext factory, ExtensionContext context) {
        claim(context);
    }

    /** The class has a new cluster if the first one was kept after a failure. */
    @Override
    public void beforeEach(ExtensionContext context) {
        claim(context);
    }

    private static void claim(ExtensionContext context) {
        if (!DefaultClient.isWanted()) {
            return;
        }
        ExtensionContext owner = classContext(context);
        JarnetesCluster cluster = cluster(owner);
        Claim claim = new Claim(owner);
        owner.getStore(NAMESPACE).getOrComputeIfAbsent(claim, key -> claim);
        DefaultClient.JVM.claim(owner, cluster);
    }

    private static ExtensionContext classContext(ExtensionContext context) {
        ExtensionContext owner = context;
        while (owner.getTestMethod().isPresent()) {
            owner = owner.getParent().orElseThrow();
        }
        return owner;
    }

    @Override
    public boolean supportsParameter(ParameterContext context, ExtensionContext extension) {
        Parameter parameter = context.getParameter();
        Class<?> type = parameter.getType();
        if (context.isAnnotated(TestNamespace.class)) {
            return type == String.class;
        }
        return type == KubernetesClient.class
                || type == JarnetesCluster.class
                || type == EtcdAccess.class
                // A Path with an annotation, such as @TempDir, belongs to another extension.
                || type == Path.class && parameter.getAnnotations().length == 0;
    }

    @Override
    public Object resolveParameter(ParameterContext context, ExtensionContext extension) {
        JarnetesCluster cluster = cluster(extension);
        Class<?> type = context.getParameter().getType();
        if (type == String.class) {
            return OwnNamespace.of(cluster, extension.getStore(NAMESPACE), extension);
        }
        if (type == KubernetesClient.class) {
            return cluster.client();
        }
        if (type == EtcdAccess.class) {
            return cluster.etcd();
        }
        return type == Path.class ? cluster.kubeconfig() : cluster;
    }

    private static JarnetesCluster cluster(ExtensionContext context) {
        ClusterSettings settings = settings(annotation(context));
        Place place = place(context);
        return place.store()
                .getOrComputeIfAbsent(
                        place.key(), key -> new Held(JarnetesCluster.start(settings)), Held.class)
                .cluster();
    }

    private static Place place(ExtensionContext context) {
        JarnetesTest annotation = annotation(context);
        ClusterSettings settings = settings(annotation);
        if (!annotation.exclusive()) {
            return new Place(context.getRoot().getStore(NAMESPACE), settings);
        }
        // A store also finds what enclosing classes have stored, so the key names the class.
        return new Place(classContext(context).getStore(NAMESPACE), annotatedClass(context));
    }

    private static ClusterSettings settings(JarnetesTest annotation) {
        return new ClusterSettings(
                annotation.members(),
                annotation.nodes(),
                annotation.apiOnly(),
                annotation.checkPods(),
                List.of(annotation.load()),
                List.of(annotation.flags()));
    }

    private static JarnetesTest annotation(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(annotatedClass(context), JarnetesTest.class)
                .orElseThrow();
    }

    /** The test's class, or the nearest one around it that has the annotation. */
    private static Class<?> annotatedClass(ExtensionContext context) {
        for (Class<?> type = context.getRequiredTestClass();
                type != null;
                type = type.getEnclosingClass()) {
            if (AnnotationSupport.isAnnotated(type, JarnetesTest.class)) {
                return type;
            }
        }
        throw new IllegalStateException(
                context.getRequiredTestClass() + " has no annotation @JarnetesTest");
    }

    /**
     * Keeps the cluster after the first failure, if that is wanted, so that a person can examine
     * it; other tests get a new one.
     */
    @Override
    public void afterTestExecution(ExtensionContext context) {
        if (context.getExecutionException().isEmpty()
                || !annotation(context).keepAfterFailure() && !Boolean.getBoolean(KEEP)) {
            return;
        }
        AtomicBoolean kept =
                context.getRoot()
                        .getStore(NAMESPACE)
                        .getOrComputeIfAbsent(
                                KEEP, key -> new AtomicBoolean(), AtomicBoolean.class);
        Place place = place(context);
        Held held = place.store().get(place.key(), Held.class);
        if (held != null && kept.compareAndSet(false, true)) {
            System.err.println(context.getDisplayName() + " failed. " + held.cluster().keep());
            place.store().remove(place.key());
        }
    }
}
