package io.jarnetes.base.metrics;

import io.jarnetes.base.metrics.Metrics.Counter;
import io.jarnetes.base.metrics.Metrics.Family;
import io.jarnetes.base.metrics.Metrics.Histogram;

/** client-go's metrics of the requests to one server. */
public final class RestClientMetrics {

    /** Stands for the status code of a request that got no response. */
    public static final int NO_RESPONSE = 0;

    private static final double[] SECONDS = {0.005, 0.025, 0.1, 0.25, 0.5, 1, 2, 4, 8, 15, 30, 60};

    private final String host;
    private final Family<Counter> requests;
    private final Family<Histogram> durations;

    /**
     * @param host with the port, if the server's URL has one
     */
    public RestClientMetrics(Metrics metrics, String host) {
        this.host = host;
        requests =
                metrics.counters(
                        "rest_client_requests_total",
                        "[ALPHA] HTTP requests that this program has sent.",
                        "code",
                        "host",
                        "method");
        durations =
                metrics.histograms(
                        "rest_client_request_duration_seconds",
                        "[ALPHA] Duration of the requests that this program has sent, except watches.",
                        SECONDS,
                        "host",
                        "verb");
    }

    /** Counts a request whose duration says nothing about the server, such as a watch. */
    public void count(String method, int code) {
        requests.with(code == NO_RESPONSE ? "<error>" : Integer.toString(code), host, method).inc();
    }

    /** Counts a request that has ended, and measures its duration. */
    public void ended(String method, int code, long startNanos) {
        count(method, code);
        durations.with(host, method).observeSince(startNanos);
    }

    /** Removes the series of a server that is no longer called. */
    public void forget() {
        requests.removeIf(label -> label.apply("host").equals(host));
        durations.removeIf(label -> label.apply("host").equals(host));
    }
}
