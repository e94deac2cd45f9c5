package io.jarnetes.bench;

import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import java.util.List;

/**
 * The training run for etcd's start-up cache: it makes each kind of request that clients send to a
 * member, often enough for the cache to get their profiles. {@code hack/lib/train} calls it with a
 * client port.
 */
final class Rehearsal {
    private static final int CONNECTIONS = 10;
    private static final int CLIENTS = 50;
    private static final int ROUNDS = 4;
    private static final int OPERATIONS = 1_500;

    private Rehearsal() {}

    public static void main(String[] args) throws Exception {
        var loops = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
        List<Workload> all =
                List.of(
                        Workload.put(),
                        Workload.put(),
                        Workload.get(false),
                        Workload.get(true),
                        Workload.range(10),
                        Workload.txn(),
                        Workload.lease());
        try (Connections connections =
                new Connections(loops, List.of(Integer.valueOf(args[0])), CONNECTIONS)) {
            // A profile ends when its method is compiled, so the kinds of requests take turns.
            for (int round = 0; round < ROUNDS; round++) {
                for (Workload workload : all) {
                    Load.run(workload, connections, CLIENTS, OPERATIONS);
                }
                WatchLoad.start(connections, CONNECTIONS).close();
            }
        }
        loops.shutdownGracefully().sync();
    }
}
