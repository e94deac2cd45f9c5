package io.jarnetes.etcd.server.grpc;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.exchange.HttpService;
import org.jspecify.annotations.Nullable;

/** What all connections of a server share. */
record ServerContext(
        Methods methods, GrpcLimits limits, Traffic traffic, @Nullable HttpService http, Log log) {
    void logClosed(Throwable cause) {
        log.debug("closed a connection on client endpoint", "error", cause);
    }
}
