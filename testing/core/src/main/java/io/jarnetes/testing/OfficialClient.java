package io.jarnetes.testing;

import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stops tests if the official Java client's default configuration leads to a real cluster. That
 * client reads only environment variables, which a running JVM can't change.
 */
final class OfficialClient {

    private static final String BUILDER = "io/kubernetes/client/util/ClientBuilder.class";
    private static final String KUBECONFIG = "io.kubernetes.client.util.KubeConfig";
    private static final String POD_CA = "/var/run/secrets/kubernetes.io/serviceaccount/ca.crt";

    private OfficialClient() {}

    static void requireNoRealCluster(ClassLoader tests) {
        if (!DefaultClient.isWanted() || tests.getResource(BUILDER) == null) {
            return;
        }
        Optional<File> real =
                realCluster(System.getenv(), File.separatorChar == '\\', new File(POD_CA), tests);
        if (real.isPresent()) {
            throw new JarnetesException(
                    """
                    the official Kubernetes client is on the class path, and its \
                    Config.defaultClient() would reach the real cluster of %s. Have your build set \
                    the variable KUBECONFIG to an existing file with only the line "kind: Config", \
                    and give that client the test's Path parameter. If your tests should reach that \
                    cluster, set -Djarnetes.defaultClient=false.\
                    """
                            .formatted(real.get()));
        }
    }

    /** Searches as {@code ClientBuilder.standard} does, which takes the first file that exists. */
    static Optional<File> realCluster(
            Map<String, String> env, boolean windows, File podCa, ClassLoader tests) {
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
                .filter(file ->
                        file.equals(podCa)
                                ? env.containsKey("KUBERNETES_SERVICE_HOST")
                                : namesServer(file, tests));
    }

    private static Optional<File> existing(List<String> names) {
        return names.stream()
                .filter(name -> !name.isEmpty())
                .map(File::new)
                .filter(File::exists)
                .findFirst();
    }

    /** Asks the client's own parser. Its builder would also run the user's credential plugin. */
    private static boolean namesServer(File kubeconfig, ClassLoader tests) {
        // Reading a pipe would block, or take its content from the client.
        if (!kubeconfig.isFile()) {
            return false;
        }
        try {
            String text =
                    new String(Files.readAllBytes(kubeconfig.toPath()), StandardCharsets.UTF_8);
            Class<?> type = Class.forName(KUBECONFIG, true, tests);
            Object config =
                    type.getMethod("loadKubeConfig", Reader.class)
                            .invoke(null, new StringReader(text));
            return type.getMethod("getServer").invoke(config) != null;
        } catch (IOException | InvocationTargetException e) {
            // The client can't read it either.
            return false;
        } catch (ReflectiveOperationException | LinkageError e) {
            // This version of the client can't be asked, so the file may name a cluster.
            return kubeconfig.length() > "kind: Config\r\n".length();
        }
    }
}
