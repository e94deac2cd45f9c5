package io.jarnetes.apiserver.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.net.server.ClientConnection;
import io.jarnetes.net.server.ConnectionBudget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Http2MeterTest {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyUnfinishedHeadersCount(boolean finished) {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.pipeline()
                .addLast(
                        new Http2Meter(
                                new ClientConnection(channel, new ConnectionBudget(100_000))));
        ByteBuf bytes = Unpooled.buffer().writeZero(24);
        for (int i = 0; i < 100; i++) {
            bytes.writeMedium(1_000)
                    .writeByte(
                            finished || i == 0
                                    ? Http2FrameTypes.HEADERS
                                    : Http2FrameTypes.CONTINUATION)
                    .writeByte(finished ? Http2Flags.END_HEADERS : 0)
                    .writeInt(1)
                    .writeZero(1_000);
        }
        while (bytes.readableBytes() >= 7 && channel.isOpen()) {
            channel.writeInbound(bytes.readRetainedSlice(7));
        }
        assertThat(channel.isOpen()).isEqualTo(finished);
    }
}
