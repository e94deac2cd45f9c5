package io.jarnetes.testing;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** The ServiceAccount clients and webhook redirects of one cluster, by {@code namespace/name}. */
final class OperatorAccess {

    private final Path dir;
    private final Function<String, List<String>> command;
    private final Map<String, KubernetesClientImpl> clients = new HashMap<>();
    private final Map<String, WebhookRedirect> redirects = new HashMap<>();

    /**
     * @param command sends a line to the control plane, and returns its result
     */
    OperatorAccess(Path dir, Function<String, List<String>> command) {
        this.dir = dir;
        this.command = command;
    }

    synchronized KubernetesClient clientFor(Config admin, String namespace, String account) {
        String key = checked(namespace, "namespace") + "/" + checked(account, "ServiceAccount");
        // Each call asks, because the command also checks the account and waits for new RBAC rules.
        String token = command.apply("token " + key).get(0);
        // All callers share one client. Operators always close theirs, so that gets no warning.
        return new SharedClient(
                clients.computeIfAbsent(key, absent -> connect(admin, namespace, token)), () -> {});
    }

    private KubernetesClientImpl connect(Config admin, String namespace, String token) {
        Config config =
                AdminConfig.unencrypted()
                        .withMasterUrl(admin.getMasterUrl())
                        .withNamespace(namespace)
                        .withOauthToken(token)
                        .build();
        return Clients.build(config);
    }

    synchronized WebhookRedirect redirect(String namespace, String service, int port) {
        String key = checked(namespace, "namespace") + "/" + checked(service, "Service");
        Path folder = dir.resolve(command.apply("redirect " + key + " " + port).get(0));
        WebhookRedirect redirect = new WebhookRedirect(folder, closed -> end(key, closed));
        redirects.put(key, redirect);
        return redirect;
    }

    private synchronized void end(String key, WebhookRedirect redirect) {
        if (redirects.remove(key, redirect)) {
            List<String> unused = command.apply("end-redirect " + key);
        }
    }

    /** Refuses only what would change the command, such as a blank. The server checks the rest. */
    static String checked(String name, String kind) {
        Objects.requireNonNull(name, "the name of the " + kind + " is null");
        if (!name.matches("\\p{Graph}+")) {
            throw new IllegalArgumentException(
                    "\"%s\" can't be the name of a %s: use lower-case letters, digits, dots and dashes"
                            .formatted(name, kind));
        }
        return name;
    }

    synchronized void close() {
        clients.values().forEach(KubernetesClientImpl::close);
        clients.clear();
        redirects.clear();
    }
}
