package io.jarnetes.apiserver.server.reviews;

import org.jspecify.annotations.Nullable;

/** Sends the calls of a Service's webhooks to this machine. Upstream has no such thing. */
@FunctionalInterface
public interface Redirects {

    /**
     * Where a Service's webhooks are called.
     *
     * @param port on 127.0.0.1
     * @param authority the certificates to trust instead of a {@code caBundle}, in PEM
     */
    record Redirect(int port, String authority) {}

    /** Null if the Service's own endpoints are called. */
    @Nullable Redirect redirectOf(String namespace, String service);
}
