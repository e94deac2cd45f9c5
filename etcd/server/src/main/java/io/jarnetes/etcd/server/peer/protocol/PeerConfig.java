package io.jarnetes.etcd.server.peer.protocol;

import io.netty.handler.ssl.SslContext;
import java.net.URI;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How this member introduces itself to the others.
 *
 * @param memberId the ID of this member
 * @param clusterId requests of another cluster are refused
 * @param serverVersion the version that it reports, such as {@code 3.6.14}; must be valid semver,
 *     or upstream's members panic
 * @param peerUrls the URLs at which it is reached
 * @param clientTls the context for dialling {@code https} peers, called for each connection; gives
 *     null if only plain connections are possible
 */
public record PeerConfig(
        long memberId,
        long clusterId,
        String serverVersion,
        List<URI> peerUrls,
        Supplier<@Nullable SslContext> clientTls) {

    /** The oldest cluster version that this member can be part of. */
    public static final String MIN_CLUSTER_VERSION = "3.0.0";

    public PeerConfig {
        peerUrls = List.copyOf(peerUrls);
    }
}
