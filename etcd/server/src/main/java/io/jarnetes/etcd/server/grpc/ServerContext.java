package io.jarnetes.etcd.server.grpc;

import io.jarnetes.base.log.Log;

/** What all connections of a server share. */
record ServerContext(Methods methods, GrpcLimits limits, Traffic traffic, Log log) {
    void logClosed(Throwable cause) {
        log.debug("closed a connection on client endpoint", "error", cause);
    }
}
