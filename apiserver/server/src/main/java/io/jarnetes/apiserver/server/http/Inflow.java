package io.jarnetes.apiserver.server.http;

import io.jarnetes.net.server.RequestDecoder;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.codec.http2.Http2StreamChannelOption;

/** Tells the client of a request whether to go on sending. Used on the event loop. */
sealed interface Inflow {

    /** Some more of the body may still arrive: at most one window of HTTP/2. */
    void pause();

    void resume();

    /** The request has been read and answered completely. */
    void finish();

    /** Leaves the bytes in the socket. */
    record Http1(RequestDecoder decoder) implements Inflow {
        @Override
        public void pause() {
            decoder.pause();
        }

        @Override
        public void resume() {
            decoder.resume();
        }

        @Override
        public void finish() {
            decoder.next();
        }
    }

    /**
     * Withholds updates of the stream's window. Unread frames would pile up in Netty, uncounted.
     */
    record Http2(Http2StreamChannel channel, Http2Connection connection) implements Inflow {

        /** So that a distant client doesn't wait for a round trip after each small window. */
        private static final int WIDER_BYTES = 1 << 20;

        @Override
        public void pause() {
            channel.config().setOption(Http2StreamChannelOption.AUTO_STREAM_FLOW_CONTROL, false);
        }

        @Override
        public void resume() {
            Http2Stream stream = connection.stream(channel.stream().id());
            if (stream == null) {
                return;
            }
            try {
                channel.config().setOption(Http2StreamChannelOption.AUTO_STREAM_FLOW_CONTROL, true);
                connection.local().flowController().incrementWindowSize(stream, WIDER_BYTES);
                channel.parent().flush();
            } catch (Http2Exception e) {
                channel.close();
            }
        }

        @Override
        public void finish() {
            // A stream has only one request.
        }
    }
}
