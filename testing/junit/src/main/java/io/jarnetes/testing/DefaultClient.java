package io.jarnetes.testing;

import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Decides where Fabric8's default configuration leads in this JVM, through system properties, which
 * take precedence over variables and files. It leads to the cluster of the running test classes if
 * they agree on one, and otherwise to a {@link DeadEnd}.
 *
 * <p>The earlier settings never come back. An application may outlive its test class, as in
 * Spring's cache of contexts, and must not find the developer's own cluster then.
 */
final class DefaultClient {

    /** There is only one, as there is only one set of system properties. */
    static final DefaultClient JVM = new DefaultClient();

    private static final String PROPERTY = "jarnetes.defaultClient";
    private static final String NOWHERE =
            "Jarnetes keeps default clients away from real clusters. This one was created while no"
                    + " @JarnetesTest class had a cluster, or while parallel classes had different"
                    + " ones. Create it later, or use the test's parameters; -D"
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
            - {name: admin, user: {%s}}
            """;

    /**
     * @param overrides for the properties that Fabric8 prefers to a kubeconfig
     */
    private record Target(Path kubeconfig, String server, Map<String, String> overrides) {}

    private final Map<ExtensionContext, JarnetesCluster> claims = new HashMap<>();
    private final Map<JarnetesCluster, Target> targets = new HashMap<>();
    private @Nullable Target nowhere;

    private DefaultClient() {}

    static boolean isWanted() {
        return !"false".equals(System.getProperty(PROPERTY));
    }

    /** Notes that a class runs with this cluster. */
    synchronized void claim(ExtensionContext owner, JarnetesCluster cluster) {
        if (!cluster.equals(claims.put(owner, cluster))) {
            publish();
        }
    }

    synchronized void release(ExtensionContext owner) {
        claims.remove(owner);
        targets.keySet().retainAll(claims.values());
        publish();
    }

    /** Sets the system properties. */
    synchronized void publish() {
        if (!isWanted()) {
            return;
        }
        Target target;
        try {
            target = target();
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

    private Target target() throws IOException {
        Map<ExtensionContext, JarnetesCluster> innermost = new HashMap<>(claims);
        claims.keySet().forEach(owner -> owner.getParent().ifPresent(innermost::remove));
        if (new HashSet<>(innermost.values()).size() != 1) {
            if (nowhere == null) {
                String url = new DeadEnd(NOWHERE).url();
                nowhere = new Target(write(url, "", ""), url, Map.of());
            }
            return nowhere;
        }
        JarnetesCluster cluster = innermost.values().iterator().next();
        Target target = targets.get(cluster);
        if (target == null) {
            target = describe(cluster);
            targets.put(cluster, target);
        }
        return target;
    }

    private static Target describe(JarnetesCluster cluster) throws IOException {
        Config admin = cluster.client().getConfiguration();
        String server = admin.getMasterUrl().replace("http://", "https://");
        String ca = cluster.ca().toString();
        return new Target(
                write(
                        server,
                        ", certificate-authority: '" + ca.replace("'", "''") + "'",
                        "token: '" + admin.getOauthToken() + "'"),
                server,
                Map.of(
                        "kubernetes.namespace",
                        "default",
                        "kubernetes.auth.token",
                        admin.getOauthToken(),
                        "kubernetes.certs.ca.file",
                        ca,
                        "kubernetes.certs.ca.data",
                        Base64.getEncoder().encodeToString(Files.readAllBytes(cluster.ca()))));
    }

    /** The file must outlive its cluster: without it, Fabric8 would go to the Pod's own cluster. */
    private static Path write(String server, String ca, String user) throws IOException {
        Path file = Files.createTempFile("jarnetes-", ".kubeconfig");
        file.toFile().deleteOnExit();
        return Files.writeString(file, KUBECONFIG.formatted(server, ca, user));
    }
}
