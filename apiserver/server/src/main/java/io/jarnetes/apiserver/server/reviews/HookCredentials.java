package io.jarnetes.apiserver.server.reviews;

import io.jarnetes.base.log.Log;
import io.jarnetes.net.Urls;
import io.jarnetes.net.kubeconfig.Credentials;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.net.kubeconfig.KubeconfigFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The credentials for calls to webhooks: the users of a kubeconfig, whose names say for which
 * servers they are, such as {@code hook.default.svc:443}, {@code *.default.svc}, or {@code *} for
 * all others.
 */
public final class HookCredentials {

    /** No credentials for any webhook. */
    public static final HookCredentials NONE = new HookCredentials(null);

    private final @Nullable KubeconfigFile users;

    private HookCredentials(@Nullable KubeconfigFile users) {
        this.users = users;
    }

    /**
     * Reads a kubeconfig.
     *
     * @throws IOException when it can't be read
     */
    public static HookCredentials read(Path file, Log log) throws IOException {
        return new HookCredentials(KubeconfigFile.read(file, log));
    }

    /**
     * The credentials for a server.
     *
     * @param authority signs the server's certificate, in PEM; null for the system's CAs
     * @throws IOException when they are invalid, or a file that they refer to can't be read
     */
    Credentials of(String host, int port, @Nullable String authority) throws IOException {
        String target = Urls.hostPort(host, port);
        KubeConfig server = new KubeConfig("https://" + target, authority, null, null, null, false);
        if (users == null) {
            return server.credentials();
        }
        List<String> names = names(target);
        if (port == HookClients.HTTPS) {
            names.addAll(names(host));
        }
        names.add("*");
        String user = names.stream().filter(users::hasUser).findFirst().orElse(users.currentUser());
        return users.withUser(server, user).credentials();
    }

    /** The whole name, then the name with a star for more and more of its first parts. */
    private static List<String> names(String target) {
        List<String> names = new ArrayList<>(List.of(target));
        for (int dot = target.indexOf('.'); dot >= 0; dot = target.indexOf('.', dot + 1)) {
            names.add("*" + target.substring(dot));
        }
        return names;
    }
}
