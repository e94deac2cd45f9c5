package io.jarnetes.apiserver.server.http;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.endpoints.request.Pretty;
import io.jarnetes.apiserver.server.http.answers.Answers;
import io.jarnetes.apiserver.server.http.answers.StatusEncoder;
import io.jarnetes.base.log.Log;
import io.jarnetes.net.server.ResponseClosedException;
import java.util.List;
import java.util.Map;

/** Answers requests whose handling ended with an exception. */
final class FailedRequests {

    private final StatusEncoder statuses;
    private final Log log;

    FailedRequests(StatusEncoder statuses, Log log) {
        this.statuses = statuses;
        this.log = log;
    }

    /** Sends the error, or breaks off a response that has begun. */
    void answer(ServerExchange exchange, ApiException refused, Map<String, List<String>> query) {
        if (exchange.started()) {
            exchange.abort();
            return;
        }
        try {
            Answers.status(
                    exchange,
                    refused.status(),
                    statuses.encode(
                            refused.status(),
                            exchange.headers().getAll("Accept"),
                            Pretty.wanted(query, exchange.headers().get("User-Agent", ""))));
        } catch (ResponseClosedException gone) {
            exchange.abort();
        }
    }

    /** Logs an exception that nobody expected, and answers with an internal error. */
    void recover(ServerExchange exchange, Throwable broken, Map<String, List<String>> query) {
        if (exchange.timedOut()) {
            // The request has timed out and its thread was interrupted, so the exception only
            // results from that.
            return;
        }
        AuditTrail trail = exchange.trail();
        if (trail != null) {
            trail.panicked();
        }
        log.error(
                "apiserver panic'd",
                "method",
                exchange.method(),
                "URI",
                exchange.uri(),
                "err",
                broken,
                "stack",
                Stacks.text(broken));
        answer(
                exchange,
                ApiException.internalError(
                        broken.getMessage() == null ? broken.toString() : broken.getMessage()),
                query);
    }
}
