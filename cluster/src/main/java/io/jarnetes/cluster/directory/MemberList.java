package io.jarnetes.cluster.directory;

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
        return 2 * count > voters;
    }

    public boolean isEmpty() {
        return members.isEmpty();
    }

    /**
     * Whether this is a later list of the same cluster. A removal is final, and so decides before
     * the index does: a member that was behind may have removed the others with {@code
     * --force-new-cluster}.
     */
    public boolean follows(MemberList other) {
        return clusterId == other.clusterId
                && (hasRemovedAnyOf(other)
                        || (!other.hasRemovedAnyOf(this) && index > other.index));
    }

    private boolean hasRemovedAnyOf(MemberList other) {
        return other.members.stream().anyMatch(member -> removed.contains(member.id()));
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
