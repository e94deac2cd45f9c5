package io.jarnetes.apiserver.server.http;

import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.apiserver.server.flowcontrol.Flow;
import io.jarnetes.apiserver.server.flowcontrol.FlowControl;
import io.jarnetes.apiserver.server.flowcontrol.Seat;
import io.jarnetes.apiserver.server.flowcontrol.TooManyRequestsException;
import io.jarnetes.apiserver.server.http.answers.Answers;
import io.jarnetes.apiserver.server.trace.WaitTime;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The step of {@code RequestFilters} that lets a request wait, or drops it, when the server is
 * busy.
 *
 * @param flows null to use only {@code limiter}
 * @param objects the number of objects of the resource that a request is about
 */
record RequestLimits(
        @Nullable FlowControl flows,
        ToIntFunction<Attributes> objects,
        InflightLimiter limiter,
        AccessMetrics access,
        RequestMetrics requests,
        Next next) {

    /** Serves a request that is within the limits. */
    @FunctionalInterface
    interface Next {
        void serve(
                ServerExchange exchange,
                RequestInfo info,
                Map<String, List<String>> query,
                Attributes asked)
                throws Exception;
    }

    void withFlowControl(
            ServerExchange exchange,
            RequestInfo info,
            Map<String, List<String>> query,
            Attributes asked)
            throws Exception {
        boolean watching = info.verb().equals("watch");
        try (Seat seat =
                exchange.longRunning() && !watching ? null : seat(exchange, asked, query)) {
            if (seat != null && watching) {
                // Once a watch has begun, it costs little, so its seat is freed.
                exchange.onStart(seat::close);
            }
            withInFlightLimit(exchange, info, query, asked);
        } catch (TooManyRequestsException e) {
            drop(exchange, info, query, asked);
        }
    }

    /**
     * The request's seat in flow control; null if flow control is off or has no configuration yet.
     */
    private @Nullable Seat seat(
            ServerExchange exchange, Attributes asked, Map<String, List<String>> query)
            throws TooManyRequestsException {
        Flow flow = flows == null ? null : flows.classify(asked);
        if (flows == null || flow == null) {
            return null;
        }
        exchange.preset("X-Kubernetes-Pf-Flowschema-Uid", flow.schemaUid());
        exchange.preset("X-Kubernetes-Pf-Prioritylevel-Uid", flow.levelUid());
        boolean all = asked.verb().equals("list") || query.containsKey("sendInitialEvents");
        int size = all ? objects.applyAsInt(asked) : 1;
        long start = System.nanoTime();
        Seat seat = flows.enter(flow, asked, size, exchange::closed, exchange::onClose);
        WaitTime.waitedSince(start);
        return seat;
    }

    private void withInFlightLimit(
            ServerExchange exchange,
            RequestInfo info,
            Map<String, List<String>> query,
            Attributes asked)
            throws Exception {
        boolean counted = !exchange.longRunning() && !asked.user().inGroup(UserInfo.GROUP_MASTERS);
        if (counted && !limiter.enter(info.verb())) {
            drop(exchange, info, query, asked);
            return;
        }
        try {
            next.serve(exchange, info, query, asked);
        } finally {
            if (counted) {
                limiter.leave(info.verb());
            }
        }
    }

    private void drop(
            ServerExchange exchange,
            RequestInfo info,
            Map<String, List<String>> query,
            Attributes asked) {
        access.rejected(!asked.readOnly());
        requests.dropped(exchange, info, query.containsKey("dryRun"));
        Answers.tooManyRequests(exchange);
    }
}
