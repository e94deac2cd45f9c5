package io.jarnetes.testing;

import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.api.model.NamedContextBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The settings of the administrator's client: a token, and plain HTTP on loopback. In a new JVM,
 * TLS with elliptic curves would delay the first test: its first handshake takes a second of CPU
 * time.
 *
 * <p>The kubeconfig isn't read by {@link Config#fromKubeconfig}, because that loads the classes of
 * all kinds that Fabric8 knows, which takes as long as half the control plane's start.
 */
final class AdminConfig {

    private AdminConfig() {}

    /**
     * @param pki as {@code jarnetes up --temporary} writes it: its kubeconfig has one cluster, one
     *     user and one context, with every key on a line of its own
     */
    static Config read(Path pki) {
        String token;
        Map<String, String> values = new HashMap<>();
        try {
            token = Files.readString(pki.resolve("tokens.csv")).split(",", 2)[0];
            for (String line : Files.readAllLines(pki.resolve("admin.kubeconfig"))) {
                String[] words = line.replaceFirst("^[ -]+", "").split(": ", 2);
                if (words.length == 2) {
                    values.put(words[0], words[1]);
                }
            }
        } catch (IOException e) {
            throw new JarnetesException("the control plane's credentials can't be read: " + e, e);
        }
        NamedContext context =
                new NamedContextBuilder()
                        .withName(values.get("current-context"))
                        .withNewContext()
                        .withCluster(values.get("cluster"))
                        .withNamespace(values.get("namespace"))
                        .withUser(values.get("user"))
                        .endContext()
                        .build();
        return unencrypted()
                .withMasterUrl(values.getOrDefault("server", "").replace("https://", "http://"))
                .withNamespace(values.get("namespace"))
                .withOauthToken(token)
                .withContexts(context)
                .withCurrentContext(context)
                .build();
    }

    /** Settings without TLS. They trust everybody only so that no public authorities are read. */
    static ConfigBuilder unencrypted() {
        return new ConfigBuilder(Config.empty()).withTrustCerts(true);
    }
}
