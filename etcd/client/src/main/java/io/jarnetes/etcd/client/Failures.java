package io.jarnetes.etcd.client;

import io.grpc.Status;

/** What the final status of a stream means. */
final class Failures {
    private Failures() {}

    /**
     * Whether a stream may be opened again after this status. Like upstream, any failure that isn't
     * temporary or specific to one member ends the stream for good.
     */
    static boolean mayPass(Status status) {
        return switch (status.getCode()) {
            case UNAVAILABLE, INTERNAL, CANCELLED, OK, RESOURCE_EXHAUSTED -> true;
            default -> false;
        };
    }
}
