package io.jarnetes.etcd.server.http;

import io.jarnetes.etcd.server.exchange.Exchange;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.gateway.Gateway;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The service behind an HTTP port. Called on event loops, so methods must not block. */
public interface HttpSite {
    /** Answers a request without a body; never fails. */
    CompletableFuture<HttpAnswer> handle(HttpRequestHead request);

    /** The headers of every response. */
    default Map<String, String> headers(HttpRequestHead request) {
        return Map.of();
    }

    /**
     * The response to a request that isn't allowed, or whose response doesn't depend on the path;
     * null for all others.
     */
    default @Nullable HttpAnswer refusal(HttpRequestHead request) {
        return null;
    }

    /** The gateway, if the request asks to continue as a WebSocket. */
    default @Nullable Gateway socket(HttpRequestHead request) {
        return null;
    }

    /** Begins a request with a body or a long response; returns null for all others. */
    default @Nullable Exchange open(HttpRequestHead request) {
        return null;
    }
}
