package io.jarnetes.kubeclient.component;

import io.jarnetes.base.tls.Tls;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Where health and metrics are served over HTTPS.
 *
 * @param address to bind to, such as {@code 127.0.0.1}
 * @param port 0 for any free one
 * @param certificate PEM, with its chain; null for a self-signed one made at the first connection
 * @param key PEM of its key
 * @param protocol versions of TLS and cipher suites
 */
public record ServingConfig(
        String address,
        int port,
        @Nullable Path certificate,
        @Nullable Path key,
        Tls.Protocol protocol,
        Delegation delegation) {}
