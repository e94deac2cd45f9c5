package io.jarnetes.apiserver.server.http;

import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.metrics.Metrics.Counter;
import io.jarnetes.base.metrics.Metrics.Family;
import io.jarnetes.base.metrics.Metrics.Gauge;
import io.jarnetes.base.metrics.Metrics.Histogram;
import java.security.cert.X509Certificate;
import java.util.List;

/** Upstream's metrics of the checks that a request must pass, by upstream's names and labels. */
final class AccessMetrics {

    private static final int HOUR = 3600;
    private static final int DAY = 24 * HOUR;
    private static final double[] LIFETIMES = {
        0,
        0.5 * HOUR,
        HOUR,
        2 * HOUR,
        6 * HOUR,
        12 * HOUR,
        DAY,
        2 * DAY,
        4 * DAY,
        7 * DAY,
        30 * DAY,
        90 * DAY,
        180 * DAY,
        360 * DAY
    };

    private final Family<Counter> authentications;
    private final Family<Counter> authorizations;
    private final Family<Counter> rejected;
    private final Histogram lifetimes;

    AccessMetrics(Metrics metrics, InflightLimiter limiter) {
        authentications =
                metrics.counters(
                        "authentication_attempts",
                        "[ALPHA] Counter of authenticated attempts.",
                        "result");
        authorizations =
                metrics.counters(
                        "authorization_attempts_total",
                        "[ALPHA] Counter of authorization attempts broken down by result. It can"
                                + " be either 'allowed', 'denied', 'no-opinion' or 'error'.",
                        "result");
        rejected =
                metrics.counters(
                        "apiserver_dropped_requests_total",
                        "[ALPHA] Number of requests rejected with 'Try again later' response",
                        "request_kind");
        Family<Gauge> current =
                metrics.gauges(
                        "apiserver_current_inflight_requests",
                        "[STABLE] Maximal number of currently used inflight request limit of this"
                                + " apiserver per request kind in last second.",
                        "request_kind");
        current.with("mutating").from(limiter::mutatingNow);
        current.with("readOnly").from(limiter::readingNow);
        lifetimes =
                metrics.histogram(
                        "apiserver_client_certificate_expiration_seconds",
                        "[ALPHA] Remaining lifetime of the client certificate, for each request that has one.",
                        LIFETIMES);
    }

    /** Notes a request's certificate, even one that is going to be refused. */
    void presented(List<X509Certificate> chain) {
        if (!chain.isEmpty()) {
            long millis = chain.getFirst().getNotAfter().toInstant().toEpochMilli();
            lifetimes.observe((millis - System.currentTimeMillis()) / 1000.0);
        }
    }

    void authenticated(String result) {
        authentications.with(result).inc();
    }

    void authorized(String result) {
        authorizations.with(result).inc();
    }

    void rejected(boolean mutating) {
        rejected.with(mutating ? "mutating" : "readOnly").inc();
    }
}
