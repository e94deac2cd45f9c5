package io.jarnetes.apiserver.server.endpoints.connect;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.apiserver.server.nodes.NodeRoutes;
import io.jarnetes.apiserver.server.trace.RequestListener;
import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.kubemodel.simulated.WorkerAdvice;
import io.jarnetes.net.Urls;
import io.jarnetes.net.client.RemoteServer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A kubelet or a Pod that may be called.
 *
 * @param tls null for plain HTTP
 * @param timeout for connecting
 */
record Backend(
        String host,
        int port,
        RemoteServer.Route route,
        @Nullable SocketTls tls,
        Duration timeout) {

    static Backend of(NodeRoutes.Kubelet kubelet, SocketTls tls, Duration timeout) {
        return new Backend(
                kubelet.host(),
                kubelet.port(),
                RemoteServer.to(kubelet.host(), kubelet.port()),
                tls,
                timeout);
    }

    String authority() {
        return Urls.hostPort(host, port);
    }

    /** A client for one request, which the caller has to close. */
    RemoteServer open(String hostHeader) {
        return RemoteServer.connectingWithin(timeout, hostHeader, host, route, tls);
    }

    /** The error for a request that needs a real node. A Java test also gets it as a warning. */
    static ApiException simulated(RequestInfo info, WorkerAdvice workers) {
        String problem =
                info.resource().equals("nodes")
                        ? "simulated nodes have no kubelet to talk to"
                        : "simulated nodes run no containers, so there "
                                + switch (info.subresource()) {
                                    case "exec" -> "is nowhere to run a command";
                                    case "attach" -> "is no process to attach to";
                                    case "portforward" -> "are no ports to forward";
                                    default -> "is no server to connect to";
                                };
        RequestListener.current().missing(problem);
        return ApiException.impossible(problem + ". " + workers.text());
    }
}
