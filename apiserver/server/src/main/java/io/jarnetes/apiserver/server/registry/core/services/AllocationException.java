package io.jarnetes.apiserver.server.registry.core.services;

/** An address or port can't be allocated; the message is upstream's. */
final class AllocationException extends Exception {

    private static final long serialVersionUID = 1;

    AllocationException(String message) {
        super(message);
    }
}
