package io.jarnetes.testing;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/**
 * Warns if the official Java client's default configuration leads to a real cluster. That client
 * reads only environment variables, which a running JVM can't change.
 */
final class OfficialClient {

    private static final String BUILDER = "io/kubernetes/client/util/ClientBuilder.class";
    private static final String POD_CA = "/var/run/secrets/kubernetes.io/serviceaccount/ca.crt";
    private static final AtomicBoolean CHECKED = new AtomicBoolean();

    private OfficialClient() {}

    static void warnOnce(ClassLoader tests) {
        if (CHECKED.getAndSet(true) || tests.getResource(BUILDER) == null) {
            return;
        }
        realCluster(System.getenv(), File.separatorChar == '\\', new File(POD_CA))
                .ifPresent(file ->
                        Warnings.print(
                                """
                                the official Kubernetes client is on the class path, and its \
                                Config.defaultClient() would reach the real cluster of %s. Give it the test's \
                                Path parameter instead. To hide that cluster, have your build set the variable \
                                KUBECONFIG to an existing file with only the line "kind: Config".\
                                """
                                        .formatted(file)));
    }

    /** Searches as {@code ClientBuilder.standard} does, which takes the first file that exists. */
    static Optional<File> realCluster(Map<String, String> env, boolean windows, File podCa) {
        List<String> homes = new ArrayList<>(List.of(env.getOrDefault("HOME", "")));
        if (windows) {
            homes.add(env.getOrDefault("HOMEDRIVE", "") + env.getOrDefault("HOMEPATH", ""));
            homes.add(env.getOrDefault("USERPROFILE", ""));
        }
        return existing(List.of(env.getOrDefault("KUBECONFIG", "").split(File.pathSeparator, 2)[0]))
                .or(() ->
                        existing(homes)
                                .map(home -> new File(home, ".kube/config"))
                                .filter(File::exists))
                .or(() -> Optional.of(podCa).filter(File::exists))
                .filter(file -> file.equals(podCa) || namesServer(file));
    }

    private static Optional<File> existing(List<String> names) {
        return names.stream()
                .filter(name -> !name.isEmpty())
                .map(File::new)
                .filter(File::exists)
                .findFirst();
    }

    private static boolean namesServer(File kubeconfig) {
        try {
            // Reading a pipe would block, or take its content from the client.
            return kubeconfig.isFile()
                    && Pattern.compile("server[\"']?\\s*:")
                            .matcher(
                                    Files.readString(
                                            kubeconfig.toPath(), StandardCharsets.ISO_8859_1))
                            .find();
        } catch (IOException e) {
            // The client can't read it either.
            return false;
        }
    }
}
