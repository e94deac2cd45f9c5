package io.jarnetes.etcd.storage.membership;

import io.jarnetes.etcd.raft.message.ConfChange;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The present and the removed members, which decide what membership changes are possible.
 *
 * @param removed the ids of removed members, which can't be used again
 */
public record Roster(Map<Long, Member> members, Set<Long> removed, int maxLearners) {

    /**
     * Checks that a change that Raft has committed can be applied.
     *
     * @throws MembershipException if not
     */
    public void validate(ConfChange change) {
        switch (change.type()) {
            case ADD_NODE, ADD_LEARNER_NODE -> {
                if (MemberJson.isPromote(change.context())) {
                    validatePromote(change.nodeId());
                } else {
                    validateAdd(MemberJson.decode(change.context()));
                }
            }
            case REMOVE_NODE -> validateRemove(change.nodeId());
            case UPDATE_NODE -> validateUpdate(MemberJson.decode(change.context()));
        }
    }

    /** Whether {@link #validate} accepts the change. */
    public boolean allows(ConfChange change) {
        try {
            validate(change);
            return true;
        } catch (MembershipException _) {
            return false;
        }
    }

    /** The roster after a change that it allows. */
    public Roster after(ConfChange change) {
        long id = change.nodeId();
        Map<Long, Member> next = new TreeMap<>(Long::compareUnsigned);
        next.putAll(members);
        Set<Long> gone = new HashSet<>(removed);
        switch (change.type()) {
            case ADD_NODE, ADD_LEARNER_NODE ->
                    next.put(
                            id,
                            MemberJson.isPromote(change.context())
                                    ? known(id).promoted()
                                    : MemberJson.decode(change.context()));
            case REMOVE_NODE -> {
                next.remove(id);
                gone.add(id);
            }
            case UPDATE_NODE ->
                    next.put(
                            id,
                            known(id).withPeerUrls(MemberJson.decode(change.context()).peerUrls()));
        }
        return new Roster(next, gone, maxLearners);
    }

    /** Whether the id belongs to a present or a removed member. */
    public boolean knows(long id) {
        return members.containsKey(id) || removed.contains(id);
    }

    /** The same members with another limit for learners. */
    public Roster withMaxLearners(int limit) {
        return new Roster(members, removed, limit);
    }

    /**
     * Checks that a member can be added.
     *
     * @throws MembershipException if not
     */
    public void validateAdd(Member member) {
        refuse(removed.contains(member.id()), MembershipException.Code.ID_REMOVED);
        refuse(members.containsKey(member.id()), MembershipException.Code.ID_EXISTS);
        refuse(sharesPeerUrl(member), MembershipException.Code.PEER_URL_EXISTS);
        long learners = members.values().stream().filter(Member::learner).count();
        refuse(
                member.learner() && learners + 1 > maxLearners,
                MembershipException.Code.TOO_MANY_LEARNERS);
    }

    /**
     * Checks that a learner can get a vote.
     *
     * @throws MembershipException if not
     */
    public void validatePromote(long id) {
        refuse(!known(id).learner(), MembershipException.Code.MEMBER_NOT_LEARNER);
    }

    /**
     * Checks that a member can be removed.
     *
     * @throws MembershipException if not
     */
    public void validateRemove(long id) {
        known(id);
    }

    /**
     * Checks that a member can get these peer URLs.
     *
     * @throws MembershipException if not
     */
    public void validateUpdate(Member member) {
        known(member.id());
        refuse(sharesPeerUrl(member), MembershipException.Code.PEER_URL_EXISTS);
    }

    private Member known(long id) {
        refuse(removed.contains(id), MembershipException.Code.ID_REMOVED);
        Member member = members.get(id);
        if (member == null) {
            throw new MembershipException(MembershipException.Code.ID_NOT_FOUND);
        }
        return member;
    }

    private boolean sharesPeerUrl(Member member) {
        return members.values().stream()
                .filter(other -> other.id() != member.id())
                .anyMatch(other -> !Collections.disjoint(other.peerUrls(), member.peerUrls()));
    }

    private static void refuse(boolean when, MembershipException.Code code) {
        if (when) {
            throw new MembershipException(code);
        }
    }
}
