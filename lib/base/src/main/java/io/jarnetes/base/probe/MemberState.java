package io.jarnetes.base.probe;

import org.jspecify.annotations.Nullable;

/**
 * A member of etcd in this process.
 *
 * @param id 0 before its first start
 * @param delayMillis added to its traffic with other members, in each direction
 * @param raft as of its last tick; null if it doesn't run, or nobody listens to the tap
 */
public record MemberState(
        String name, long id, Run run, boolean cut, long delayMillis, @Nullable RaftView raft) {

    public enum Run {
        STARTING,
        RUNNING,
        PAUSED,
        STOPPED,
        KILLED
    }
}
