package io.jarnetes.apiserver.server.http;

import io.jarnetes.base.NettyTransport;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Event loops. Whoever creates them has to end them: {@link #group()}{@code .shutdownGracefully()}.
 */
public record Loops(EventLoopGroup group) {

    public static Loops create(int threads) {
        return new Loops(new Group(threads, NettyTransport.ioHandlers()));
    }

    /**
     * Calls {@code crashed} if a loop ends before the group is shut down. An error ends the thread
     * of its loop, whose connections would never be served again.
     */
    public void onCrash(Runnable crashed) {
        for (EventExecutor loop : group) {
            loop.terminationFuture()
                    .addListener(ended -> {
                        if (!(group instanceof Group own && own.shuttingDown)) {
                            crashed.run();
                        }
                    });
        }
    }

    /**
     * Remembers the call to shut down. Netty's {@link #isShuttingDown} becomes true only after
     * every loop has been told to, and the first may have ended by then.
     */
    private static final class Group extends MultiThreadIoEventLoopGroup {
        private volatile boolean shuttingDown;

        Group(int threads, IoHandlerFactory factory) {
            super(threads, factory);
        }

        @Override
        protected ThreadFactory newDefaultThreadFactory() {
            return new DefaultThreadFactory("apiserver-loop", Thread.MAX_PRIORITY);
        }

        @Override
        public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
            shuttingDown = true;
            return super.shutdownGracefully(quietPeriod, timeout, unit);
        }
    }
}
