package io.jarnetes.cluster.directory;

import io.jarnetes.pki.JoinFiles;
import io.jarnetes.pki.PkiDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;

/** The files that a data directory has for real workers, besides certificates. */
public record WorkerFiles(Path dataDir) {

    public static final String JOIN = "join";

    /** {@code kubeadm join} reads this one object before it trusts the server with its token. */
    private static final String AUTHENTICATION =
            """
            apiVersion: apiserver.config.k8s.io/v1
            kind: AuthenticationConfiguration
            anonymous:
              enabled: true
              conditions:
                - path: /api/v1/namespaces/kube-public/configmaps/cluster-info
            """;

    /** See {@link JoinFiles}. */
    public Path join() {
        return dataDir.resolve(JOIN);
    }

    public Path authenticationConfig() {
        return dataDir.resolve("authentication-config.yaml");
    }

    /**
     * @param server the URL at which workers reach the API server
     */
    public void write(PkiDirectory pki, String server) {
        try {
            // The user may have added authenticators.
            if (authenticationConfig().toFile().length() == 0) {
                PrivateFile.write(authenticationConfig(), AUTHENTICATION);
            }
        } catch (IOException e) {
            throw DataDirectory.unwritable(e);
        }
        new JoinFiles(join()).write(pki, server, new SecureRandom());
    }
}
