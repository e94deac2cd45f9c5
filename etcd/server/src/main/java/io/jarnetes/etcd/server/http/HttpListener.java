package io.jarnetes.etcd.server.http;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.grpc.GrpcLimits;
import io.jarnetes.etcd.server.grpc.GrpcServer;
import io.jarnetes.etcd.server.grpc.PortTls;
import io.jarnetes.etcd.server.grpc.Traffic;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import java.io.IOException;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A port that serves only HTTP: {@code --listen-metrics-urls} and {@code
 * --listen-client-http-urls}.
 */
public final class HttpListener implements AutoCloseable {
    private static final GrpcLimits LIMITS = new GrpcLimits(0, Integer.MAX_VALUE, Duration.ZERO);

    private final GrpcServer server;

    /**
     * @param tls null for plain HTTP
     * @param reusePort whether other sockets may listen on the same port
     * @throws IOException if it can't listen on the address
     */
    public HttpListener(
            EtcdRuntime runtime,
            SocketAddress address,
            @Nullable PortTls tls,
            HttpSite api,
            boolean reusePort,
            Log log)
            throws IOException {
        server =
                new GrpcServer(
                        runtime,
                        List.of(),
                        LIMITS,
                        Traffic.UNCOUNTED,
                        new SiteService(api, false),
                        log);
        try {
            server.listen(address, tls, reusePort);
        } catch (IOException e) {
            throw new IOException("listen tcp " + address + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        server.close(Duration.ZERO);
    }
}
