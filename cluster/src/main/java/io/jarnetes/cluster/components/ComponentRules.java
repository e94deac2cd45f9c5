package io.jarnetes.cluster.components;

import io.jarnetes.cluster.directory.ExtraArgs;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.node.MissingImages;
import java.util.List;

/**
 * Refuses component flags that would have no effect, that would hide a component from {@code up},
 * or with which etcd's members would start on other data.
 */
public final class ComponentRules {

    private static final String BY_HAND =
            "; to choose it yourself, start the lines of `up --print-commands`";

    private ComponentRules() {}

    /**
     * @throws UserException naming the first such flag
     */
    public static void check(ClusterSpec options) {
        List<String> missingImages = options.missingImages();
        ComponentOptions components = options.components();
        if (components.apiOnly() && (options.nodes() > 0 || options.workers().enabled())) {
            throw new UserException(
                    "--api-only runs only etcd and the API server, without nodes or workers");
        }
        if (!missingImages.isEmpty() && options.nodes() == 0) {
            throw new UserException(
                    "--missing-images works only on simulated nodes, and this start has none; leave the flag out");
        }
        try {
            var _ = new MissingImages(missingImages);
        } catch (IllegalArgumentException e) {
            throw new UserException(String.valueOf(e.getMessage()));
        }
        ExtraArgs etcd = new ExtraArgs(components, "etcd");
        etcd.refuse(
                "(listen|advertise|initial-advertise)-(client|peer)-urls",
                "use --bind-address, --etcd-client-ports or --etcd-peer-ports instead");
        etcd.refuse(
                "data-dir",
                "this would separate the members from their data; to use a backup or a restored folder, run `jarnetes snapshot restore FILE`");
        etcd.refuse(
                "name|wal-dir|config-file|initial-cluster(-state)?|force-new-cluster",
                "this would separate the members from their data or from each other" + BY_HAND);
        ExtraArgs apiserver = new ExtraArgs(components, "kube-apiserver");
        apiserver.refuse(
                "bind-address|secure-port", "use --bind-address or --apiserver-port instead");
        if (options.temporary()) {
            apiserver.refuse(
                    "token-auth-file|permit-plain-loopback|etcd-servers|etcd-prefix",
                    "the client and the reset of a temporary control plane depend on this flag");
        }
        for (String program : List.of("kube-controller-manager", "kube-scheduler")) {
            ExtraArgs client = new ExtraArgs(components, program);
            if (components.apiOnly()) {
                client.refuse(".*", "with --api-only, " + program + " doesn't run");
            }
            client.refuse(
                    "secure-port|leader-elect-(identity|resource-name|resource-namespace)",
                    "`up` needs this flag to check the component's health" + BY_HAND);
        }
    }
}
