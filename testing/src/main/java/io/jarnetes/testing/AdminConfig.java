package io.jarnetes.testing;

import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.api.model.NamedContextBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.Map;

/**
 * The client's settings from the administrator's kubeconfig, as {@link Config#fromKubeconfig} reads
 * it. That method loads the classes of all kinds that Fabric8 knows, which takes as long as half
 * the control plane's start, and which most tests never need.
 */
final class AdminConfig {

    /** Java's default. The store that it belongs to is empty. */
    private static final String PASSPHRASE = "changeit";

    private AdminConfig() {}

    /**
     * @param kubeconfig as {@code jarnetes up} writes it: one cluster, one user and one context,
     *     with every key on a line of its own
     */
    static Config read(Path kubeconfig) {
        Map<String, String> values = new HashMap<>();
        try {
            for (String line : Files.readAllLines(kubeconfig)) {
                String[] words = line.replaceFirst("^[ -]+", "").split(": ", 2);
                if (words.length == 2) {
                    values.put(words[0], words[1]);
                }
            }
        } catch (IOException e) {
            throw new JarnetesException("the control plane's kubeconfig can't be read", e);
        }
        NamedContext context =
                new NamedContextBuilder()
                        .withName(values.get("current-context"))
                        .withNewContext()
                        .withCluster(values.get("cluster"))
                        .withUser(values.get("user"))
                        .endContext()
                        .build();
        String key = values.get("client-key-data");
        String store = emptyStore(kubeconfig.resolveSibling("empty.jks"));
        return new ConfigBuilder(Config.empty())
                .withKeyStoreFile(store)
                .withKeyStorePassphrase(PASSPHRASE)
                .withTrustStoreFile(store)
                .withTrustStorePassphrase(PASSPHRASE)
                .withMasterUrl(values.get("server"))
                .withCaCertData(values.get("certificate-authority-data"))
                .withClientCertData(values.get("client-certificate-data"))
                .withClientKeyData(key)
                .withClientKeyAlgo(Config.getKeyAlgorithm(null, key))
                .withContexts(context)
                .withCurrentContext(context)
                .build();
    }

    /**
     * Writes the key store to which Fabric8 adds the key and the authority in memory. Without one
     * it parses the certificates of all public authorities, and encrypts and decrypts the key with
     * 10,000 rounds of a hash, which takes a new JVM a third of a second.
     */
    private static String emptyStore(Path file) {
        try (OutputStream out = Files.newOutputStream(file)) {
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.store(out, PASSPHRASE.toCharArray());
        } catch (IOException | GeneralSecurityException e) {
            throw new JarnetesException(file + " can't be written: " + e.getMessage(), e);
        }
        return file.toString();
    }
}
