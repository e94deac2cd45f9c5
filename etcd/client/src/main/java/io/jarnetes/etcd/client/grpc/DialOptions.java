package io.jarnetes.etcd.client.grpc;

import io.netty.handler.ssl.SslContext;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a client's connections.
 *
 * @param tls needed for secure addresses
 * @param maxReceiveBytes the largest size of a response
 * @param ping after this much silence a member is pinged; zero for never
 * @param pingTimeout how long the answer may take
 * @param pingIdle whether to ping without any open call, for which etcd may close the connection
 */
public record DialOptions(
        @Nullable SslContext tls,
        int maxReceiveBytes,
        Duration ping,
        Duration pingTimeout,
        boolean pingIdle) {
    /** Without a limit, because a response may hold all keys of a large cluster. */
    static DialOptions of(@Nullable SslContext tls, Duration ping) {
        return new DialOptions(tls, Integer.MAX_VALUE, ping, Duration.ofSeconds(10), false);
    }
}
