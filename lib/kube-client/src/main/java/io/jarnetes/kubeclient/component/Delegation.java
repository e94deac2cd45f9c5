package io.jarnetes.kubeclient.component;

import io.jarnetes.net.kubeconfig.KubeConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who decides on the requests to a component's port.
 *
 * @param authentication the server that reviews tokens; null for the component's own API server
 * @param authorization the server that reviews access; null likewise
 * @param clientCa the CAs of client certificates; null for none
 * @param lookUp whether, without {@code clientCa}, the CAs are those that the API server publishes
 * @param openPaths need no permission; a star at the end matches any rest
 * @param tokenTtl how long the review of a token is remembered
 * @param allowedTtl the same for a permission
 * @param deniedTtl the same for a refusal
 */
public record Delegation(
        @Nullable KubeConfig authentication,
        @Nullable KubeConfig authorization,
        @Nullable Path clientCa,
        boolean lookUp,
        List<String> openPaths,
        Duration tokenTtl,
        Duration allowedTtl,
        Duration deniedTtl) {
    private static final Duration TTL = Duration.ofSeconds(10);

    /** Upstream's defaults. */
    public static final Delegation DEFAULT =
            new Delegation(
                    null,
                    null,
                    null,
                    true,
                    List.of("/healthz", "/readyz", "/livez"),
                    TTL,
                    TTL,
                    TTL);

    boolean isOpen(String path) {
        return openPaths.stream()
                .map(open -> open.startsWith("/") ? open : "/" + open)
                .anyMatch(open ->
                        open.endsWith("*")
                                ? path.startsWith(open.substring(0, open.length() - 1))
                                : path.equals(open));
    }
}
