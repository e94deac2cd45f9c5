package io.jarnetes.tests.support;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Upstream's programs, in the versions that {@code hack/lib/peers} pins. Links to them are in
 * {@code .cache/peers}, unless the environment variable {@code JARNETES_PEERS} names another
 * folder.
 */
public final class UpstreamPrograms {

    /** The folder with the control plane of the Kubernetes version that we serve. */
    public static final String KUBERNETES = "kubernetes-1.37/usr/bin/";

    static final String VARIABLE = "JARNETES_PEERS";

    private UpstreamPrograms() {}

    /** The folder that has all of them; it may not exist yet. */
    public static Path folder() {
        String named = System.getenv(VARIABLE);
        return named == null ? Checkout.path(".cache/peers") : Path.of(named);
    }

    /**
     * @param relative such as {@code kubectl/usr/bin/kubectl}
     * @throws IllegalStateException with the command that gets it, if it is missing
     */
    public static Path path(String relative) {
        Path path = folder().resolve(relative);
        if (!Files.exists(path)) {
            throw new IllegalStateException(
                    "%s is missing: get it with `hack/lib/peers %s %s`"
                            .formatted(path, folder(), Path.of(relative).getName(0)));
        }
        return path;
    }

    /** One of etcd's programs, such as ("3.5.30", "etcdutl"). */
    public static Path etcd(String version, String program) {
        return path("etcd-" + version + "/usr/bin/" + program);
    }
}
