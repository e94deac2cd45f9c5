package io.jarnetes.etcd.extras.v2http;

/** Receives events of the client during a long response, on the connection's event loop. */
interface Client {
    /** For a response that is written at once. */
    Client NONE = new Client() {};

    /** The client can receive more. */
    default void ready() {}

    default void gone() {}
}
