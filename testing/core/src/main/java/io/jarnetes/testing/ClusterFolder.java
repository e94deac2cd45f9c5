package io.jarnetes.testing;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** Tells other programs and people how to reach the cluster of a data directory. */
record ClusterFolder(Path dir) {

    EtcdAccess etcd() {
        Path pki = dir.resolve("pki/etcd");
        return new EtcdAccess(
                endpoints(),
                pki.resolve("ca.crt"),
                pki.resolve("healthcheck-client.crt"),
                pki.resolve("healthcheck-client.key"));
    }

    private List<URI> endpoints() {
        String beginning = "export ETCDCTL_ENDPOINTS=";
        try {
            return Files.readAllLines(environment()).stream()
                    .filter(line -> line.startsWith(beginning))
                    .map(line -> line.substring(beginning.length()).replace("'", ""))
                    .flatMap(urls -> Arrays.stream(urls.split(",")))
                    .map(URI::create)
                    .toList();
        } catch (IOException e) {
            throw new JarnetesException("the control plane has ended", e);
        }
    }

    /** The export lines for kubectl and etcdctl. */
    private Path environment() {
        return dir.resolve("jarnetes.env");
    }

    /** How to examine and stop a cluster that was kept. */
    String instructions(Path kubeconfig, ServerRuntime runtime, long pid) {
        if (File.separatorChar == '\\') {
            // Windows' shells can't read the file, and their kill would leave the data behind.
            return """
            The cluster is still there. To look into it, and to stop it and remove its data:
              kubectl --kubeconfig "%s" get all,events -A
              "%s" -jar "%s" stop --data-dir "%s"\
            """
                    .formatted(kubeconfig, runtime.java(), runtime.jar(), dir);
        }
        return """
        The cluster is still there. To look into it, and to stop it and remove its data:
          . %s
          kubectl get all,events -A
          kill %d\
        """
                .formatted(environment(), pid);
    }
}
