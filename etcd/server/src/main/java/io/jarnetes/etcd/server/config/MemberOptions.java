package io.jarnetes.etcd.server.config;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Settings that most members leave at upstream's defaults, which are {@link #DEFAULT}.
 *
 * @param v2 how API version 2 is handled, if the member behaves like 3.5
 * @param reusePort whether listening sockets have SO_REUSEPORT
 * @param warningUnary requests that take longer are logged
 * @param selfSigned how long certificates of {@code --auto-tls} and {@code --peer-auto-tls} last
 */
public record MemberOptions(
        HttpAccess http,
        KeepAlive keepAlive,
        Checks checks,
        Set<Feature> features,
        V2Api v2,
        boolean reusePort,
        Duration warningUnary,
        Duration selfSigned) {

    /** What {@code --feature-gates} turns on; the names are upstream's. */
    public enum Feature {
        STOP_GRPC_SERVICE_ON_DEFRAG,
        INITIAL_CORRUPT_CHECK,
        COMPACT_HASH_CHECK,
        LEASE_CHECKPOINT,
        LEASE_CHECKPOINT_PERSIST,
        PRIORITY_REQUEST
    }

    /** What a member does with API version 2. */
    public enum V2Api {
        /** The member refuses to start when its data has v2 keys. */
        REFUSED,
        /** Like {@link #REFUSED}, but keys in a snapshot don't prevent the start. */
        UNCHECKED,
        /** It doesn't serve v2 keys, but keeps them for members that do. */
        KEPT,
        /** It serves v2 keys. */
        SERVED
    }

    public MemberOptions {
        features = Set.copyOf(features);
    }

    /** The same with another use of API version 2. */
    public MemberOptions withV2(V2Api value) {
        return new MemberOptions(
                http, keepAlive, checks, features, value, reusePort, warningUnary, selfSigned);
    }

    public boolean has(Feature feature) {
        return features.contains(feature);
    }

    /**
     * Who may use the HTTP API.
     *
     * @param origins of web pages; {@code *} for all
     * @param hosts host names that requests without TLS may be sent to; {@code *} for all
     * @param gateway whether to serve the API as JSON below {@code /v3/}
     */
    public record HttpAccess(List<String> origins, List<String> hosts, boolean gateway) {
        public HttpAccess {
            origins = List.copyOf(origins);
            hosts = List.copyOf(hosts);
        }
    }

    /**
     * Pings of gRPC connections.
     *
     * @param minTime clients that ping more often are disconnected
     * @param interval between the member's own pings; zero for none
     * @param timeout how long a ping's answer may take
     */
    public record KeepAlive(Duration minTime, Duration interval, Duration timeout) {}

    /**
     * Periodic and initial checks of the data.
     *
     * @param corrupt time between comparisons of all members' data; zero for none
     * @param compactHash time between comparisons of compacted data, with the feature for it
     * @param defragMegabytes the database is defragmented at the start if that frees at least this
     *     much; 0 for never
     */
    public record Checks(Duration corrupt, Duration compactHash, long defragMegabytes) {}
}
