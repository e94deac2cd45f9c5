package io.jarnetes.cluster.state;

import io.jarnetes.base.probe.Consensus;
import io.jarnetes.etcd.storage.membership.Member;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * etcd's members, as one of them knew them when it had applied the entry {@code index}. Only
 * committed entries are applied, so the list with the highest index is true even without a quorum.
 */
public record MemberList(long clusterId, long index, List<Member> members, Set<Long> removed) {

    /** The list before a cluster's first start. */
    public static final MemberList NONE = new MemberList(0, 0, List.of(), Set.of());

    /** Whether {@code count} of the voters are enough to elect a leader and commit writes. */
    public static boolean isQuorum(long count, long voters) {
        return Consensus.isQuorum(count, voters);
    }

    public boolean isEmpty() {
        return members.isEmpty();
    }

    public Optional<Member> withId(long id) {
        return members.stream().filter(member -> member.id() == id).findFirst();
    }

    public Optional<Member> named(String name) {
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    public List<Member> voters() {
        return members.stream().filter(member -> !member.learner()).toList();
    }
}
