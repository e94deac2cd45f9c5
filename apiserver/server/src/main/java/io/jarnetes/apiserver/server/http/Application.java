package io.jarnetes.apiserver.server.http;

/** Serves requests; called on a new virtual thread for each. */
@FunctionalInterface
interface Application {

    /** Must complete the exchange and must not throw. */
    void serve(ServerExchange exchange);
}
