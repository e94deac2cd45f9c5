package io.jarnetes.etcd.rpc.wire;

import org.jspecify.annotations.Nullable;

/** How a client's call ends, by the headers or trailers that were read last, or by a reset. */
public final class ResponseStatus implements HeaderSink {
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
    public @Nullable Refusal foreign() {
        if (httpStatus.equals("200")) {
            return ContentType.isGrpc(contentType)
                    ? null
                    : new Refusal(
                            Code.UNKNOWN,
                            "transport: received unexpected content-type \"" + contentType + "\"");
        }
        // gRPC's specification has this table.
        Code mapped =
                switch (httpStatus) {
                    case "400" -> Code.INTERNAL;
                    case "401" -> Code.UNAUTHENTICATED;
                    case "403" -> Code.PERMISSION_DENIED;
                    case "404" -> Code.UNIMPLEMENTED;
                    case "429", "502", "503", "504" -> Code.UNAVAILABLE;
                    default -> Code.UNKNOWN;
                };
        return new Refusal(
                mapped, "unexpected HTTP status code received from server: " + httpStatus);
    }

    /** The failure of the call that has ended with this block; null if it has succeeded. */
    public @Nullable Refusal failure() {
        try {
            Code status = code.equals("0") ? Code.OK : Code.of(Integer.parseInt(code));
            return status == Code.OK ? null : new Refusal(status, StatusText.decode(message));
        } catch (NumberFormatException e) {
            Refusal foreign = httpStatus.isEmpty() ? null : foreign();
            return foreign == null ? missing() : foreign;
        }
    }

    public static Refusal missing() {
        return new Refusal(Code.INTERNAL, "the server ended the call without a status");
    }

    public static Refusal windowExceeded() {
        return new Refusal(Code.INTERNAL, "the server sent more than the call's window allows");
    }

    /** For a call that the server's GOAWAY has left out. */
    public static Refusal draining() {
        return new Refusal(Code.UNAVAILABLE, "the connection is draining");
    }

    /**
     * For a call that the server has reset.
     *
     * @param late whether the call's time is up; a server resets such a call, and may notice it
     *     before our timer does
     */
    public static Refusal reset(long error, boolean late) {
        if (late) {
            return Timeouts.exceeded();
        }
        Code status =
                error == Http2.REFUSED_STREAM
                        ? Code.UNAVAILABLE
                        : error == Http2.CANCEL ? Code.CANCELED : Code.INTERNAL;
        return new Refusal(status, "stream terminated by RST_STREAM with error code: " + error);
    }
}
