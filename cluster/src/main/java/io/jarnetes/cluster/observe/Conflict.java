package io.jarnetes.cluster.observe;

import io.jarnetes.etcd.access.reader.MemberReader.Hash;
import io.jarnetes.etcd.access.reader.MemberReader.Status;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;

/** Why running members, each of which may be healthy by itself, aren't one cluster. */
public enum Conflict {
    CLUSTER_IDS("they have different cluster IDs"),
    MEMBER_ID("they have the same member ID"),
    KEYS("they have different keys at the same revision");

    public final String words;

    Conflict(String words) {
        this.words = words;
    }

    /** Empty if they are one cluster. Ignores members that don't answer. */
    public static Optional<Conflict> among(List<ObservedMember> members) {
        List<ObservedMember> known =
                members.stream().filter(each -> each.status().isPresent()).toList();
        return of(
                known.stream().map(each -> each.status().orElseThrow()).toList(),
                revision ->
                        known.getFirst()
                                .observer()
                                .each(known, each -> each.ask(etcd -> etcd.hash(revision))));
    }

    static Optional<Conflict> of(
            List<Status> members, LongFunction<List<Optional<Hash>>> hashesAt) {
        if (members.size() < 2) {
            return Optional.empty();
        }
        Set<Long> ids = new HashSet<>();
        long common = Long.MAX_VALUE;
        for (Status member : members) {
            if (member.clusterId() != members.getFirst().clusterId()) {
                return Optional.of(CLUSTER_IDS);
            }
            ids.add(member.id());
            common = Math.min(common, member.revision());
        }
        if (ids.size() < members.size()) {
            return Optional.of(MEMBER_ID);
        }
        // Hashes can be compared only if they begin at the same compaction.
        Map<Long, Integer> hashes = new HashMap<>();
        for (Hash each : hashesAt.apply(common).stream().flatMap(Optional::stream).toList()) {
            Integer other = hashes.put(each.compacted(), each.hash());
            if (other != null && other != each.hash()) {
                return Optional.of(KEYS);
            }
        }
        return Optional.empty();
    }
}
