package io.jarnetes.testing;

import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Decides where Fabric8's default configuration leads in this JVM, through system properties, which
 * take precedence over variables and files. It leads to the cluster of the running test classes if
 * they agree on one, and otherwise to a {@link DeadEnd}. While a class is still unknown, or its
 * cluster hasn't started, it leads to a {@link Relay}, which applies that rule later.
 *
 * <p>The earlier settings never come back. An application may outlive its test class, as in
 * Spring's cache of contexts, and must not find the developer's own cluster then.
 */
final class DefaultClient {

    /** There is only one, as there is only one set of system properties. */
    static final DefaultClient JVM = new DefaultClient();

    /** How long each request waits for a static initialiser; less than a relay's own limit. */
    private static final Duration INITIALISER_LIMIT = Duration.ofSeconds(5);

    private static final String PROPERTY = "jarnetes.defaultClient";
    private static final String NOWHERE =
            "it was created while no"
                    + " @JarnetesTest class had a cluster, or while parallel classes had different"
                    + " ones. Create it later, put @JarnetesTest above other annotations,"
                    + " or use the test's parameters; -D"
                    + PROPERTY
                    + "=false switches this off";

    /**
     * It has a token, because a certificate would take precedence over the token in a test's own
     * {@code ConfigBuilder}, and make that client the administrator.
     */
    private static final String KUBECONFIG =
            """
            apiVersion: v1
            kind: Config
            current-context: jarnetes
            contexts:
            - {name: jarnetes, context: {cluster: jarnetes, user: admin, namespace: default}}
            clusters:
            - {name: jarnetes, cluster: {server: '%s'%s}}
            users:
            - {name: admin, user: {token: '%s'}}
            """;

    /**
     * @param overrides for the properties that Fabric8 prefers to a kubeconfig
     */
    private record Target(Path kubeconfig, String server, Map<String, String> overrides) {}

    private final Map<ExtensionContext, LazyCluster> claims = new HashMap<>();
    private final List<StartingClass> starting = new ArrayList<>();
    private final Map<JarnetesCluster, Target> direct = new WeakHashMap<>();
    private @Nullable Target nowhere;

    /** The newest relay, which is used again while the same classes run. */
    private @Nullable Target relayed;

    private List<Object> relayedTo = List.of();

    private DefaultClient() {}

    static boolean isWanted() {
        return !"false".equals(System.getProperty(PROPERTY));
    }

    /** Hides the developer's own cluster before the first class. */
    synchronized void guard(ClassLoader loader) {
        publish(loader);
    }

    /** Notes that JUnit prepares a class on this thread. */
    synchronized void expect(StartingClass next) {
        starting.forEach(StartingClass::leaveIfOnThisThread);
        starting.add(next);
        publish(next.loader());
    }

    /** Notes that a class runs with this cluster, or that the cluster has started. */
    synchronized void claim(ExtensionContext owner, LazyCluster cluster) {
        claims.put(owner, cluster);
        publish(owner.getRequiredTestClass().getClassLoader());
    }

    /** The cluster of the class around a nested one. */
    synchronized Optional<LazyCluster> claimAround(ExtensionContext nested) {
        return nested.getParent().map(claims::get);
    }

    synchronized void release(ExtensionContext owner) {
        claims.remove(owner);
        publish(owner.getRequiredTestClass().getClassLoader());
    }

    /**
     * Sets the system properties.
     *
     * @param loader has the tests' resources
     */
    private void publish(ClassLoader loader) {
        if (!isWanted()) {
            return;
        }
        Target target;
        try {
            target = target(loader);
        } catch (IOException e) {
            throw new JarnetesException("the default client can't be configured: " + e, e);
        }
        System.setProperty("kubeconfig", target.kubeconfig().toString());
        System.setProperty("kubernetes.auth.tryKubeConfig", "true");
        System.setProperty("kubernetes.disable.autoConfig", "false");
        System.setProperty("kubernetes.auth.tryServiceAccount", "false");
        // These would also redirect clients that a test builds from another kubeconfig, so they are
        // set only where they have to hide something.
        if (!setting("kubernetes.master").isEmpty()) {
            System.setProperty("kubernetes.master", target.server());
        }
        target.overrides()
                .forEach((name, value) -> {
                    if (!variable(name).isEmpty()) {
                        System.setProperty(name, value);
                    }
                });
        String direct = setting("no.proxy");
        if (!List.of(direct.split(",")).contains("127.0.0.1")) {
            System.setProperty("no.proxy", direct.isEmpty() ? "127.0.0.1" : direct + ",127.0.0.1");
        }
    }

    private static String setting(String name) {
        String value = System.getProperty(name, "");
        return value.isEmpty() ? variable(name) : value;
    }

    private static String variable(String property) {
        String value = System.getenv(property.toUpperCase(Locale.ROOT).replace('.', '_'));
        return value == null ? "" : value;
    }

    private Target target(ClassLoader loader) throws IOException {
        Map<ExtensionContext, LazyCluster> innermost = new HashMap<>(claims);
        claims.keySet().forEach(owner -> owner.getParent().ifPresent(innermost::remove));
        Set<LazyCluster> known = Set.copyOf(innermost.values());
        starting.removeIf(next -> !next.isStarting());
        if (known.size() > 1 || (known.isEmpty() && starting.isEmpty())) {
            if (nowhere == null) {
                nowhere = relay(Set.of(), List.of(), loader);
            }
            return nowhere;
        }
        JarnetesCluster cluster =
                starting.isEmpty() ? known.iterator().next().running().orElse(null) : null;
        if (cluster == null) {
            List<Object> candidates = List.of(known, List.copyOf(starting));
            if (relayed == null || !candidates.equals(relayedTo)) {
                relayed = relay(known, List.copyOf(starting), loader);
                relayedTo = candidates;
            }
            return relayed;
        }
        Target target = direct.get(cluster);
        if (target == null) {
            target = describe(cluster);
            direct.put(cluster, target);
        }
        return target;
    }

    private static Target relay(
            Set<LazyCluster> known, List<StartingClass> unknown, ClassLoader loader)
            throws IOException {
        String url = new Relay(() -> agreed(known, unknown, INITIALISER_LIMIT), loader).url();
        return new Target(write(url, "", Relay.TOKEN), url, overrides(Relay.TOKEN, "", ""));
    }

    /** Any of these classes may have created a relay's client, so they must have one cluster. */
    static JarnetesCluster agreed(
            Set<LazyCluster> known, List<StartingClass> unknown, Duration limit)
            throws InterruptedException, TimeoutException {
        Set<LazyCluster> all = new HashSet<>(known);
        for (StartingClass next : unknown) {
            try {
                next.cluster(limit).ifPresent(all::add);
            } catch (TimeoutException e) {
                if (known.size() + unknown.size() > 1) {
                    // The request may be a parallel class's, and succeed once the initialiser ends.
                    throw e;
                }
                throw new JarnetesException(String.valueOf(e.getMessage()), e);
            }
        }
        if (all.size() != 1) {
            throw new JarnetesException(NOWHERE);
        }
        return all.iterator().next().get();
    }

    private static Target describe(JarnetesCluster cluster) throws IOException {
        Config admin = cluster.admin().getConfiguration();
        String server = admin.getMasterUrl().replace("http://", "https://");
        String ca = cluster.ca().toString();
        return new Target(
                write(
                        server,
                        ", certificate-authority: '" + ca.replace("'", "''") + "'",
                        admin.getOauthToken()),
                server,
                overrides(
                        admin.getOauthToken(),
                        ca,
                        Base64.getEncoder().encodeToString(Files.readAllBytes(cluster.ca()))));
    }

    private static Map<String, String> overrides(String token, String caFile, String caData) {
        return Map.of(
                "kubernetes.namespace", "default",
                "kubernetes.auth.token", token,
                "kubernetes.certs.ca.file", caFile,
                "kubernetes.certs.ca.data", caData);
    }

    /** The file must outlive its cluster: without it, Fabric8 would go to the Pod's own cluster. */
    private static Path write(String server, String ca, String token) throws IOException {
        Path file = Files.createTempFile("jarnetes-", ".kubeconfig");
        file.toFile().deleteOnExit();
        return Files.writeString(file, KUBECONFIG.formatted(server, ca, token));
    }
}
