package io.jarnetes.testing;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The Kubernetes version that a build chooses for all its tests, with a system property. */
final class EmulatedVersion {

    static final String PROPERTY = "jarnetes.emulatedVersion";

    private EmulatedVersion() {}

    /** Empty if the build chooses none, or the test's own flags do. */
    static Optional<String> of(ClusterSettings settings) {
        String version = System.getProperty(PROPERTY, "").strip();
        return version.isEmpty() || String.join(" ", settings.flags()).contains("emulated-version")
                ? Optional.empty()
                : Optional.of(version);
    }

    /** An older runtime may run another version instead, and a matrix must not pass with that. */
    static void require(String version, KubernetesClient client) {
        Matcher minor =
                Pattern.compile("\"emulationMinor\":\\s*\"(\\d+)\"")
                        .matcher(client.raw("/version"));
        if (!minor.find() || !version.matches("(kube=)?v?1\\." + minor.group(1) + "(\\D.*)?")) {
            throw new JarnetesException(
                    "-D%s=%s: the control plane doesn't emulate this version; choose one from 1.33 to 1.37, and a runtime as new as this library"
                            .formatted(PROPERTY, version));
        }
    }
}
