package io.jarnetes.testing;

import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.platform.commons.support.AnnotationSupport;

/** Decides which cluster a test has, and how long that lives. */
final class TestClusters {

    private static final Namespace NAMESPACE = Namespace.create(TestClusters.class);

    /** Closes the cluster after the run, or after the class if that has an exclusive one. */
    @SuppressWarnings("deprecation") // what JUnit before 5.13 closes
    private static final class Held implements Store.CloseableResource, AutoCloseable {
        private final LazyCluster cluster;

        Held(LazyCluster cluster) {
            this.cluster = cluster;
            cluster.hold();
        }

        @Override
        public void close() {
            cluster.release();
        }
    }

    private TestClusters() {}

    /** The cluster of a test or class, if it has been started. */
    static Optional<JarnetesCluster> running(ExtensionContext context) {
        return of(context).running();
    }

    static LazyCluster of(ExtensionContext context) {
        return of(context, LazyCluster::of);
    }

    /**
     * @param source provides the cluster if JUnit's stores have none
     */
    static LazyCluster of(ExtensionContext context, Function<JarnetesTest, LazyCluster> source) {
        ExtensionContext owner = annotated(context);
        JarnetesTest annotation = annotation(owner);
        boolean exclusive = annotation.exclusive();
        Store store = (exclusive ? owner : context.getRoot()).getStore(NAMESPACE);
        // A store also finds what enclosing classes have stored, so the key names the class.
        Object key = exclusive ? owner.getRequiredTestClass() : LazyCluster.settings(annotation);
        return store.getOrComputeIfAbsent(
                        key, absent -> new Held(source.apply(annotation)), Held.class)
                .cluster;
    }

    static JarnetesTest annotation(ExtensionContext context) {
        Class<?> type = annotated(context).getRequiredTestClass();
        return AnnotationSupport.findAnnotation(type, JarnetesTest.class).orElseThrow();
    }

    static ExtensionContext classContext(ExtensionContext context) {
        ExtensionContext owner = context;
        while (owner.getTestMethod().isPresent()) {
            owner = owner.getParent().orElseThrow();
        }
        return owner;
    }

    /**
     * The test's class, or the nearest one around it that has the annotation. An inherited nested
     * class runs inside the subclass, which only the contexts show.
     */
    private static ExtensionContext annotated(ExtensionContext context) {
        ExtensionContext owner = classContext(context);
        while (!AnnotationSupport.isAnnotated(owner.getRequiredTestClass(), JarnetesTest.class)) {
            owner = owner.getParent().orElseThrow();
        }
        return owner;
    }
}
