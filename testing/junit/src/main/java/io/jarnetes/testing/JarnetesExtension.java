package io.jarnetes.testing;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.lang.reflect.Parameter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** The JUnit extension behind {@link JarnetesTest}. */
final class JarnetesExtension implements ParameterResolver, AfterTestExecutionCallback {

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
        ExtensionContext owner = context;
        while (owner.getTestMethod().isPresent()) {
            owner = owner.getParent().orElseThrow();
        }
        // A store also finds what enclosing classes have stored, so the key names the class.
        return new Place(owner.getStore(NAMESPACE), annotatedClass(context));
    }

    private static ClusterSettings settings(JarnetesTest annotation) {
        return new ClusterSettings(
                annotation.members(),
                annotation.nodes(),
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
