package io.jarnetes.kubeclient.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Closes a connection after an error that no request is waiting to hear about. Netty would log such
 * an error as a warning.
 */
final class CloseOnError extends ChannelInboundHandlerAdapter {

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}
