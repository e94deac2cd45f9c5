package io.jarnetes.tests.support;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainDatagramPacket;
import io.netty.channel.unix.DomainSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** A service manager's end of sd_notify: keeps what programs tell it. */
public final class NotifySocket implements AutoCloseable {

    private final String variable;
    private final EventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final Channel socket;

    /**
     * @param variable the value of {@code NOTIFY_SOCKET}: a path, or @ and a name
     */
    public NotifySocket(String variable) {
        this.variable = variable;
        String address = variable.startsWith("@") ? "\0" + variable.substring(1) : variable;
        socket =
                new Bootstrap()
                        .group(loops)
                        .channel(EpollDomainDatagramChannel.class)
                        .handler(
                                new SimpleChannelInboundHandler<DomainDatagramPacket>() {
                                    @Override
                                    protected void channelRead0(
                                            ChannelHandlerContext ctx, DomainDatagramPacket p) {
                                        messages.add(p.content().toString(StandardCharsets.UTF_8));
                                    }
                                })
                        .bind(new DomainSocketAddress(address))
                        .syncUninterruptibly()
                        .channel();
    }

    public String variable() {
        return variable;
    }

    /** All messages so far, in order. */
    public List<String> messages() {
        return messages;
    }

    @Override
    public void close() {
        socket.close().syncUninterruptibly();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
