package io.jarnetes.apiserver.server.http;

import io.jarnetes.net.server.RequestDecoder;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The refusal of a request that Go's server wouldn't give to a handler. */
record Malformed(HttpResponseStatus status, String text) {

    private Malformed(HttpResponseStatus status) {
        this(status, status.toString());
    }

    private static Malformed because(HttpResponseStatus status, String why) {
        return new Malformed(
                new HttpResponseStatus(status.code(), status.reasonPhrase() + ": " + why));
    }

    /** Null if this part of a request is well-formed. */
    static @Nullable Malformed find(HttpObject part, boolean http1) {
        Throwable cause = part.decoderResult().cause();
        if (cause instanceof TooLongHttpHeaderException
                || cause instanceof TooLongHttpLineException) {
            return new Malformed(HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE);
        }
        HttpRequest head = part instanceof HttpRequest request ? request : null;
        if (head != null && RequestDecoder.hasUnknownEncoding(head)) {
            return new Malformed(
                    HttpResponseStatus.NOT_IMPLEMENTED, "Unsupported transfer encoding");
        }
        if (cause != null || (head != null && !RequestTarget.isValid(head.uri()))) {
            return new Malformed(HttpResponseStatus.BAD_REQUEST);
        }
        return head != null && http1 ? ofHttp1(head) : null;
    }

    private static @Nullable Malformed ofHttp1(HttpRequest head) {
        HttpVersion version = head.protocolVersion();
        if (version.majorVersion() != 1) {
            return because(
                    HttpResponseStatus.HTTP_VERSION_NOT_SUPPORTED, "unsupported protocol version");
        }
        int hosts = head.headers().getAll(HttpHeaderNames.HOST).size();
        if (hosts == 0 && version.minorVersion() > 0) {
            return because(HttpResponseStatus.BAD_REQUEST, "missing required Host header");
        }
        if (hosts > 1) {
            return new Malformed(HttpResponseStatus.BAD_REQUEST);
        }
        String expect = head.headers().get(HttpHeaderNames.EXPECT, "");
        return expect.isEmpty() || expect.equalsIgnoreCase("100-continue")
                ? null
                : new Malformed(HttpResponseStatus.EXPECTATION_FAILED, "");
    }

    HttpResponse response() {
        HttpResponse response =
                new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1,
                        status,
                        Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII));
        response.headers()
                .set("Content-Type", "text/plain; charset=utf-8")
                .set("Connection", HttpHeaderValues.CLOSE)
                .set("Content-Length", text.length());
        return response;
    }
}
