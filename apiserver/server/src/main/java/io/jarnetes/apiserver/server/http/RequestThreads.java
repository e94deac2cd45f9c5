package io.jarnetes.apiserver.server.http;

import io.jarnetes.base.UrgentExecutor;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs health checks and requests for a single Lease on platform threads, because a cluster falls
 * apart if they wait behind requests that compute. The choice is made before authentication, by the
 * path alone, and grants nothing: all requests pass the same filters.
 */
final class RequestThreads implements RequestExecutor, AutoCloseable {

    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/";

    /** Each has its own threads, so that a thousand heartbeats don't delay a leader's renewal. */
    enum Lane {
        HEALTH("apiserver-health"),
        SYSTEM_LEASES("apiserver-system-leases"),
        NODE_LEASES("apiserver-node-leases"),
        OTHER_LEASES("apiserver-leases");

        private final String threadName;

        Lane(String threadName) {
            this.threadName = threadName;
        }
    }

    private final Executor ordinary;
    private final Map<Lane, UrgentExecutor> lanes = new EnumMap<>(Lane.class);

    RequestThreads(Executor ordinary) {
        this.ordinary = ordinary;
        for (Lane lane : Lane.values()) {
            lanes.put(lane, new UrgentExecutor(lane.threadName, ordinary));
        }
    }

    @Override
    public void execute(HttpRequest request, Runnable work) {
        UrgentExecutor urgent = lanes.get(lane(request.method(), request.uri()));
        (urgent == null ? ordinary : urgent).execute(work);
    }

    /** The lane of a request; null for an ordinary one, such as a list or a watch of Leases. */
    static @Nullable Lane lane(HttpMethod method, String uri) {
        if (uri.startsWith("/livez") || uri.startsWith("/readyz") || uri.startsWith("/healthz")) {
            return Lane.HEALTH;
        }
        if (!uri.startsWith(LEASES)) {
            return null;
        }
        int query = uri.indexOf('?');
        String[] parts =
                uri.substring(LEASES.length(), query < 0 ? uri.length() : query).split("/");
        boolean single = parts.length == (method.equals(HttpMethod.POST) ? 2 : 3);
        if (!single || !parts[1].equals("leases")) {
            return null;
        }
        return switch (parts[0]) {
            case "kube-system" -> Lane.SYSTEM_LEASES;
            case "kube-node-lease" -> Lane.NODE_LEASES;
            default -> Lane.OTHER_LEASES;
        };
    }

    @Override
    public void close() {
        lanes.values().forEach(UrgentExecutor::close);
    }
}
