package io.jarnetes.etcd.server.grpc;

import java.time.Duration;

/**
 * What a server allows each connection.
 *
 * @param maxMessageBytes the largest size of a request
 * @param maxCalls how many calls may be open at once
 * @param minPingInterval a client that pings more often while it gets no responses is disconnected
 * @param keepAlive a client is pinged when it has been silent for this long
 * @param keepAliveTimeout and disconnected if it then stays silent for this long
 */
public record GrpcLimits(
        int maxMessageBytes,
        int maxCalls,
        Duration minPingInterval,
        Duration keepAlive,
        Duration keepAliveTimeout) {

    /** With the keep-alive that Go's gRPC has by default. */
    public GrpcLimits(int maxMessageBytes, int maxCalls, Duration minPingInterval) {
        this(
                maxMessageBytes,
                maxCalls,
                minPingInterval,
                Duration.ofHours(2),
                Duration.ofSeconds(20));
    }

    /** With another keep-alive. Like in upstream, nothing changes unless both times are set. */
    public GrpcLimits withKeepAlive(Duration interval, Duration timeout) {
        return interval.isPositive() && timeout.isPositive()
                ? new GrpcLimits(maxMessageBytes, maxCalls, minPingInterval, interval, timeout)
                : this;
    }
}
