package io.jarnetes.net.client;

import io.jarnetes.base.metrics.RestClientMetrics;
import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.net.Urls;
import io.jarnetes.net.kubeconfig.Credentials;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Posts JSON to a webhook as client-go does: it follows redirects and obeys Retry-After. */
public final class WebhookClient implements AutoCloseable {
    private final Credentials credentials;
    private final UrlClient http;
    private final RestClientMetrics metrics;
    private final Sleeper sleeper;

    /** Decides how the webhook, or the target of a redirect, is dialled and what it is named. */
    @FunctionalInterface
    public interface Servers {
        RemoteServer at(URI url, RemoteServer.TlsSource tls);
    }

    @FunctionalInterface
    interface Sleeper {
        void sleep(Duration time) throws InterruptedException;
    }

    /**
     * @param webhook its URL, of which only the scheme counts
     */
    public WebhookClient(
            URI webhook, Credentials credentials, Servers servers, RestClientMetrics metrics) {
        this(webhook, credentials, servers, metrics, Thread::sleep);
    }

    WebhookClient(
            URI webhook,
            Credentials credentials,
            Servers servers,
            RestClientMetrics metrics,
            Sleeper sleeper) {
        this.credentials = credentials;
        this.metrics = metrics;
        this.sleeper = sleeper;
        Supplier<SocketTls> own = credentials.tls(SocketTls::new);
        // The credentials for http name no CA, which would mean that any server is accepted.
        Supplier<SocketTls> anonymous =
                credentials.tls((_, authorities) ->
                        new SocketTls(
                                null,
                                Urls.isHttps(webhook) ? authorities : Tls.systemAuthorities()));
        this.http =
                UrlClient.over(hop -> {
                    Supplier<SocketTls> tls = hop.trusted() ? own : anonymous;
                    return servers.at(hop.url(), Urls.isHttps(hop.url()) ? tls::get : () -> null);
                });
    }

    /**
     * Returns the last response, whatever its status.
     *
     * @param headers further ones
     * @param time the limit of the whole call, with its redirects and pauses
     * @throws IOException in the words of Go's client; its cause is an {@link java.io.EOFException}
     *     if the server has ended the connection
     */
    public WholeResponse post(
            URI url, Map<String, String> headers, byte[] json, BodyLimit size, Duration time)
            throws IOException {
        long startNanos = System.nanoTime();
        long endNanos = startNanos + time.toNanos();
        int status = RestClientMetrics.NO_RESPONSE;
        try {
            for (int repeats = 0; ; repeats++) {
                WholeResponse response =
                        http.fetch(
                                new Hop("POST", url, headers(url, headers), json, true),
                                UrlClient.Purpose.QUESTION,
                                size,
                                TimeLimit.until(endNanos));
                status = response.status();
                credentials.answered(status);
                int seconds = RetryAfter.seconds(response.header("Retry-After"));
                if (repeats == RetryAfter.MAX_REPEATS || !RetryAfter.asked(status, seconds)) {
                    return response;
                }
                pause(url, Duration.ofSeconds(seconds), TimeLimit.until(endNanos));
                metrics.count("POST", status);
                status = RestClientMetrics.NO_RESPONSE;
            }
        } finally {
            metrics.ended("POST", status, startNanos);
        }
    }

    private List<Map.Entry<String, String>> headers(URI url, Map<String, String> further)
            throws IOException {
        List<Map.Entry<String, String>> headers;
        try {
            headers = credentials.headers();
        } catch (IOException e) {
            throw new IOException(CallErrors.prefix("POST", url.toString()) + e.getMessage(), e);
        }
        headers.add(Map.entry("Accept", "application/json, */*"));
        headers.add(Map.entry("Content-Type", "application/json"));
        headers.addAll(further.entrySet());
        return headers;
    }

    private void pause(URI url, Duration asked, Duration left) throws IOException {
        boolean fits = asked.compareTo(left) < 0;
        try {
            sleeper.sleep(fits ? asked : left);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(
                    CallErrors.prefix("POST", url.toString()) + "context canceled", e);
        }
        if (!fits) {
            throw new IOException(CallErrors.prefix("POST", url.toString()) + CallErrors.TIMEOUT);
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
