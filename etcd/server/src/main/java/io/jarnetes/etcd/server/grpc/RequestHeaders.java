package io.jarnetes.etcd.server.grpc;

import io.grpc.InternalMetadata;
import io.grpc.Metadata;
import io.grpc.Status;
import io.jarnetes.etcd.rpc.Deadlines;
import io.jarnetes.etcd.rpc.FrameReader;
import io.jarnetes.etcd.rpc.Refusal;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The headers of the call that a connection has read last. */
final class RequestHeaders implements FrameReader.HeaderSink {
    private static final int MAX_TIMEOUT_DIGITS = 8;
    private static final String GRPC = "application/grpc";

    /** Names and values in turn. */
    private final List<byte[]> metadata = new ArrayList<>();

    private String path = "";
    private String method = "";
    private String contentType = "";
    private String encoding = "";
    private String timeout = "";

    @Override
    public void clear() {
        metadata.clear();
        path = method = contentType = encoding = timeout = "";
    }

    @Override
    public void add(CharSequence name, CharSequence value) {
        switch (name.toString()) {
            case ":path" -> path = value.toString();
            case ":method" -> method = value.toString();
            case "content-type" -> contentType = value.toString();
            case "grpc-encoding" -> encoding = value.toString();
            case "grpc-timeout" -> timeout = value.toString();
            case ":scheme", ":authority", "te", "user-agent", "grpc-accept-encoding" -> {}
            default -> {
                metadata.add(AsciiString.of(name).toByteArray());
                metadata.add(AsciiString.of(value).toByteArray());
            }
        }
    }

    /**
     * @throws Refusal with Go's text, unless this is a gRPC call in an encoding that we can read
     */
    void check() throws Refusal {
        if (!contentType.equals(GRPC)
                && !contentType.startsWith(GRPC + "+")
                && !contentType.startsWith(GRPC + ";")) {
            throw new Refusal(
                    Status.INVALID_ARGUMENT,
                    "invalid gRPC request content-type \"" + contentType + "\"",
                    HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE);
        }
        if (!method.equals("POST")) {
            throw new Refusal(
                    Status.INTERNAL,
                    "Received a HEADERS frame with :method \"" + method + "\" which should be POST",
                    HttpResponseStatus.METHOD_NOT_ALLOWED);
        }
        if (!encoding.isEmpty() && !encoding.equals("identity") && !isGzip()) {
            throw new Refusal(
                    Status.UNIMPLEMENTED,
                    "grpc: Decompressor is not installed for grpc-encoding \"" + encoding + "\"");
        }
    }

    String path() {
        return path;
    }

    boolean isGzip() {
        return encoding.equals("gzip");
    }

    /** The other headers. Binary ones stay in base64; no service of etcd reads any. */
    Metadata metadata() {
        return metadata.isEmpty()
                ? new Metadata()
                : InternalMetadata.newMetadata(metadata.toArray(new byte[metadata.size()][]));
    }

    /** How long the client waits for the call, or {@link Deadlines#NEVER}. */
    long timeoutNanos() throws Refusal {
        if (timeout.isEmpty()) {
            return Deadlines.NEVER;
        }
        int digits = timeout.length() - 1;
        if (digits == 0 || digits > MAX_TIMEOUT_DIGITS) {
            throw malformedTimeout();
        }
        TimeUnit unit =
                switch (timeout.charAt(digits)) {
                    case 'H' -> TimeUnit.HOURS;
                    case 'M' -> TimeUnit.MINUTES;
                    case 'S' -> TimeUnit.SECONDS;
                    case 'm' -> TimeUnit.MILLISECONDS;
                    case 'u' -> TimeUnit.MICROSECONDS;
                    case 'n' -> TimeUnit.NANOSECONDS;
                    default -> throw malformedTimeout();
                };
        try {
            return unit.toNanos(Integer.parseUnsignedInt(timeout, 0, digits, 10));
        } catch (NumberFormatException e) {
            throw malformedTimeout();
        }
    }

    private Refusal malformedTimeout() {
        return new Refusal(
                Status.INTERNAL,
                "malformed grpc-timeout: \"" + timeout + "\"",
                HttpResponseStatus.BAD_REQUEST);
    }
}
