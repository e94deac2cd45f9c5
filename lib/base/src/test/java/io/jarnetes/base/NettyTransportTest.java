package io.jarnetes.base;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class NettyTransportTest {
    static List<IoHandlerFactory> transports() {
        return List.of(NettyTransport.ioHandlers(), NioIoHandler.newFactory());
    }

    @ParameterizedTest
    @MethodSource("transports")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "there is no SO_REUSEPORT")
    void listenersShareAPortOnlyIfTheyAskForIt(IoHandlerFactory transport) throws Exception {
        var loops = new MultiThreadIoEventLoopGroup(1, transport);
        try {
            var anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            SocketAddress taken = bind(loops, anyPort, true).sync().channel().localAddress();

            assertThat(bind(loops, taken, true).await().cause()).isNull();
            assertThat(bind(loops, taken, false).await().cause()).isInstanceOf(IOException.class);
        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.MINUTES).sync();
        }
    }

    private static ChannelFuture bind(
            EventLoopGroup loops, SocketAddress address, boolean reusePort) {
        return NettyTransport.listener(loops, address, reusePort)
                .childHandler(new ChannelInboundHandlerAdapter())
                .bind();
    }
}
