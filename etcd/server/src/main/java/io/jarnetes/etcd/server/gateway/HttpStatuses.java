package io.jarnetes.etcd.server.gateway;

import io.grpc.Status;
import java.util.Map;

/** Translates gRPC's statuses and headers to HTTP, like upstream's gateway. */
final class HttpStatuses {
    static final Map<String, String> ANSWERED =
            Map.of(
                    "Content-Type",
                    "application/json",
                    "Grpc-Metadata-Content-Type",
                    "application/grpc");

    private HttpStatuses() {}

    static int of(Status.Code code) {
        return switch (code) {
            case OK -> 200;
            case CANCELLED -> 499;
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> 400;
            case DEADLINE_EXCEEDED -> 504;
            case NOT_FOUND -> 404;
            case ALREADY_EXISTS, ABORTED -> 409;
            case PERMISSION_DENIED -> 403;
            case UNAUTHENTICATED -> 401;
            case RESOURCE_EXHAUSTED -> 429;
            case UNIMPLEMENTED -> 501;
            case UNAVAILABLE -> 503;
            case UNKNOWN, INTERNAL, DATA_LOSS -> 500;
        };
    }
}
