package io.jarnetes.testing;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Store;

/** A namespace that is deleted after the test or the class for which it was created. */
@SuppressWarnings("deprecation") // what JUnit before 5.13 closes
record OwnNamespace(JarnetesCluster cluster, String name)
        implements Store.CloseableResource, AutoCloseable {

    /** Names of namespaces have at most 63 characters. */
    private static final int LONGEST_TITLE = 50;

    private static final int RANDOM = 8;
    private static final int GETS = 10;

    /** The namespace that the test or a class around it has in this cluster, or a new one. */
    static String of(JarnetesCluster cluster, ExtensionContext context) {
        String title =
                context.getTestMethod()
                        .map(method -> method.getName())
                        .orElseGet(() -> context.getRequiredTestClass().getSimpleName());
        return store(context)
                .getOrComputeIfAbsent(cluster, key -> create(cluster, title), OwnNamespace.class)
                .name();
    }

    /** Like {@link #of}, but creates none. */
    static Optional<String> find(JarnetesCluster cluster, ExtensionContext context) {
        return Optional.ofNullable(store(context).get(cluster, OwnNamespace.class))
                .map(OwnNamespace::name);
    }

    private static Store store(ExtensionContext context) {
        return context.getStore(ExtensionContext.Namespace.create(OwnNamespace.class));
    }

    private static OwnNamespace create(JarnetesCluster cluster, String title) {
        String name = name(title, UUID.randomUUID().toString().substring(0, RANDOM));
        cluster.testNamespaces().add(name);
        Namespace namespace = new Namespace();
        namespace.setMetadata(metadata(name));
        cluster.admin().resource(namespace).create();
        if (!cluster.apiOnly()) {
            awaitAccount(cluster, name);
        }
        return new OwnNamespace(cluster, name);
    }

    /**
     * Until a namespace has its ServiceAccount, Pods are refused. The account comes within
     * milliseconds, so a few gets whose answers aren't parsed are faster than a watch, above all in
     * a new JVM.
     */
    private static void awaitAccount(JarnetesCluster cluster, String namespace) {
        for (int i = 0; i < GETS; i++) {
            if (hasAccount(cluster, namespace)) {
                return;
            }
        }
        if (!hasAccount(cluster, "default")) {
            // A flag has switched the controller off.
            return;
        }
        ServiceAccount account = new ServiceAccount();
        account.setMetadata(metadata("default"));
        account.getMetadata().setNamespace(namespace);
        cluster.awaitReady(account);
    }

    private static boolean hasAccount(JarnetesCluster cluster, String namespace) {
        return cluster.admin().raw("/api/v1/namespaces/" + namespace + "/serviceaccounts/default")
                != null;
    }

    /** Avoids Fabric8's builders, because loading their classes would delay the first test. */
    private static ObjectMeta metadata(String name) {
        ObjectMeta metadata = new ObjectMeta();
        metadata.setName(name);
        return metadata;
    }

    /**
     * Turns {@code deploymentBecomesReady} into {@code deployment-becomes-ready-}, followed by the
     * end.
     */
    static String name(String title, String end) {
        String words =
                title.replaceAll("([a-z0-9])([A-Z])", "$1-$2")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9]+", "-");
        String cut = words.substring(0, Math.min(words.length(), LONGEST_TITLE));
        return ("t-".repeat(cut.matches("[a-z].*") ? 0 : 1) + cut + "-" + end)
                .replaceAll("-+", "-");
    }

    /** Doesn't wait: the controllers empty the namespace while other tests run. */
    @Override
    public void close() {
        if (cluster.isClosed()) {
            return;
        }
        try {
            cluster.admin().namespaces().withName(name).delete();
        } catch (KubernetesClientException e) {
            // It is gone already after a reset.
        }
    }
}
