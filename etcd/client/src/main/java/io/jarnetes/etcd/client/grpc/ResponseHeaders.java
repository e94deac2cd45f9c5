package io.jarnetes.etcd.client.grpc;

import io.grpc.Status;
import io.jarnetes.etcd.rpc.FrameReader;
import io.jarnetes.etcd.rpc.StatusText;
import org.jspecify.annotations.Nullable;

/** The headers or trailers that a connection has read last. */
final class ResponseHeaders implements FrameReader.HeaderSink {
    private String httpStatus = "";
    private String contentType = "";
    private String code = "";
    private String message = "";

    @Override
    public void clear() {
        httpStatus = contentType = code = message = "";
    }

    @Override
    public void add(CharSequence name, CharSequence value) {
        switch (name.toString()) {
            case ":status" -> httpStatus = value.toString();
            case "content-type" -> contentType = value.toString();
            case "grpc-status" -> code = value.toString();
            case "grpc-message" -> message = value.toString();
            default -> {}
        }
    }

    /** The failure if the answer isn't gRPC's, like that of a proxy that reaches no member. */
    @Nullable Status foreign() {
        if (httpStatus.equals("200") && contentType.startsWith("application/grpc")) {
            return null;
        }
        // gRPC's specification has this table.
        Status status =
                switch (httpStatus) {
                    case "400" -> Status.INTERNAL;
                    case "401" -> Status.UNAUTHENTICATED;
                    case "403" -> Status.PERMISSION_DENIED;
                    case "404" -> Status.UNIMPLEMENTED;
                    case "429", "502", "503", "504" -> Status.UNAVAILABLE;
                    default -> Status.UNKNOWN;
                };
        return status.withDescription(
                "the answer isn't gRPC: HTTP status %s, content type \"%s\""
                        .formatted(httpStatus, contentType));
    }

    /** The status of the call that has ended with this block. */
    Status status() {
        if (code.equals("0")) {
            return Status.OK;
        }
        try {
            Status status = Status.fromCodeValue(Integer.parseInt(code));
            return message.isEmpty() ? status : status.withDescription(StatusText.decode(message));
        } catch (NumberFormatException e) {
            Status foreign = httpStatus.isEmpty() ? null : foreign();
            return foreign == null ? Connection.NO_STATUS : foreign;
        }
    }
}
