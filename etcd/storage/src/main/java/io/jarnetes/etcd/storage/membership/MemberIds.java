package io.jarnetes.etcd.storage.membership;

import io.jarnetes.text.Digests;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;

/** Member and cluster ids: the first 8 bytes of a SHA-1, big endian, as in all etcd versions. */
public final class MemberIds {
    private MemberIds() {}

    /**
     * A member's id.
     *
     * @param peerUrls in any order
     * @param clusterToken the value of {@code --initial-cluster-token}
     * @param addedUnixSeconds the time when it was added to a running cluster; empty for an initial
     *     member
     */
    public static long member(
            List<String> peerUrls, String clusterToken, OptionalLong addedUnixSeconds) {
        StringBuilder text = new StringBuilder();
        peerUrls.stream().sorted().forEach(text::append);
        text.append(clusterToken);
        addedUnixSeconds.ifPresent(text::append);
        return first8(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** The cluster's id, from the ids of the members it was bootstrapped with. */
    public static long cluster(Collection<Long> memberIds) {
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * memberIds.size());
        memberIds.stream().sorted(Long::compareUnsigned).forEach(bytes::putLong);
        return first8(bytes.array());
    }

    private static long first8(byte[] input) {
        return ByteBuffer.wrap(Digests.of("SHA-1").digest(input)).getLong();
    }
}
