package io.jarnetes.kubeclient.http;

import io.jarnetes.base.NettyTransport;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The network thread of one or more clients. It runs while at least one of them is open. Simulated
 * nodes share one, so that a thousand of them don't need a thousand threads.
 */
public final class ClientLoop {

    /** Each list may fill a flow-control window, and a thousand nodes list at the same time. */
    private static final int MAX_LISTS = 16;

    private final Semaphore listTurns = new Semaphore(MAX_LISTS, true);
    private final Semaphore responseBytes = new Semaphore(2 * ClientResponse.MAX_BYTES);
    private @Nullable EventLoopGroup group;
    private int users;
    private final WriteLoad writes = new WriteLoad();

    /** The writes of all its clients. */
    public WriteLoad writes() {
        return writes;
    }

    Semaphore listTurns() {
        return listTurns;
    }

    /** The bytes that large responses may still take while they arrive. */
    Semaphore responseBytes() {
        return responseBytes;
    }

    /** Counts another user, who must call {@link #release} once. */
    synchronized EventLoop acquire() {
        if (group == null) {
            group =
                    new MultiThreadIoEventLoopGroup(
                            1,
                            new DefaultThreadFactory("kube-client", true),
                            NettyTransport.ioHandlers());
        }
        users++;
        return group.next();
    }

    synchronized void release() {
        if (--users == 0 && group != null) {
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            group = null;
        }
    }
}
