package io.jarnetes.etcd.server.boot;

import io.jarnetes.etcd.storage.membership.Member;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Asks the running members of a cluster about it before this member starts. */
public interface RemoteCluster {
    /** A cluster's id and members, as a running member reports them. */
    record Found(long clusterId, List<Member> members) {
        public Found {
            members = List.copyOf(members);
        }
    }

    /** Asks these peers in turn; null if none answers. */
    @Nullable Found find(List<String> peerUrls);

    /**
     * Like {@link #find}, but prefers a peer that knows so many members. Right after {@code member
     * add}, only the peer that answered it is sure to have applied it.
     */
    default @Nullable Found findWith(int members, List<String> peerUrls) {
        Found first = find(peerUrls);
        if (first == null || first.members().size() == members) {
            return first;
        }
        for (String url : peerUrls) {
            Found other = find(List.of(url));
            if (other != null && other.members().size() == members) {
                return other;
            }
        }
        return first;
    }

    /**
     * Like {@link #find}, but waits long for peers that accept the connection, since they or this
     * machine may be busy.
     *
     * @throws BootException if that time runs out
     */
    default @Nullable Found findPatiently(List<String> peerUrls) {
        return find(peerUrls);
    }

    /** The versions of those peers that answer, as {@code cluster version, server version}. */
    List<Versions> versions(List<String> peerUrls);

    /** Whether a downgrade is enabled, by the first peer that answers. */
    boolean isDowngrading(List<String> peerUrls);

    /**
     * @param cluster empty or "not_decided" before there is one
     */
    record Versions(String cluster, String server) {}
}
