package io.jarnetes.etcd.server.net;

import io.jarnetes.base.NettyTransport;
import io.jarnetes.etcd.server.budget.ClientWork;
import io.jarnetes.etcd.server.budget.MemoryBudget;
import io.jarnetes.etcd.server.probe.MemberProbe;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads and the memory that members of one process share.
 *
 * @param loops event loops for the network; epoll if available
 * @param background a bounded pool for long ranges, hashes, passwords and compaction
 * @param commits commits of databases and streams of their contents; at most one task for each
 *     member
 * @param memory what the clients of all members may occupy
 * @param clientWork the way into the background pool for clients' requests
 * @param descriptors limits the connections of clients
 * @param probe the only part that belongs to one member; see {@link #probedBy}
 */
public record EtcdRuntime(
        EventLoopGroup loops,
        ExecutorService background,
        ExecutorService commits,
        MemoryBudget memory,
        ClientWork clientWork,
        ClientDescriptors descriptors,
        MemberProbe probe)
        implements AutoCloseable {
    private static final int BACKGROUND_THREADS = 2;
    private static final long IDLE_SECONDS = 10;
    private static final long CLOSE_SECONDS = 5;

    /**
     * @param loopThreads one or two are enough for a member
     */
    public static EtcdRuntime create(int loopThreads) {
        return over(
                new MultiThreadIoEventLoopGroup(
                        loopThreads,
                        new DefaultThreadFactory("etcd-loop", true),
                        NettyTransport.ioHandlers()));
    }

    /** Uses event loops that exist already. They are closed with this runtime. */
    public static EtcdRuntime over(EventLoopGroup loops) {
        var background =
                new ThreadPoolExecutor(
                        BACKGROUND_THREADS,
                        BACKGROUND_THREADS,
                        IDLE_SECONDS,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        Thread.ofPlatform().name("etcd-background-", 0).daemon().factory());
        background.allowCoreThreadTimeOut(true);
        ExecutorService commits =
                Executors.newCachedThreadPool(
                        Thread.ofPlatform().name("etcd-commit-", 0).daemon().factory());
        return new EtcdRuntime(
                loops,
                background,
                commits,
                MemoryBudget.ofHeap(),
                new ClientWork(background, BACKGROUND_THREADS),
                ClientDescriptors.ofProcess(),
                MemberProbe.none());
    }

    /** The same threads and memory, for one member that is observed and can be given faults. */
    public EtcdRuntime probedBy(MemberProbe own) {
        return new EtcdRuntime(loops, background, commits, memory, clientWork, descriptors, own);
    }

    /** The threads for connections between members. */
    public PeerLoops peerLoops() {
        return new PeerLoops(loops, commits, probe::peerConnected);
    }

    /** To be called when all members are closed. */
    @Override
    public void close() {
        background.shutdown();
        commits.shutdown();
        loops.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
