package io.jarnetes.etcd.server.boot;

import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.storage.membership.Member;
import java.util.List;

/** The check of learners at a start. */
final class Learners {
    private Learners() {}

    /** A member with a lower limit than the others would refuse additions that they apply. */
    static void requireAtMost(int limit, List<Member> members) {
        if (members.stream().filter(Member::learner).count() > limit) {
            throw new BootException("membership: too many learner members in cluster");
        }
    }
}
