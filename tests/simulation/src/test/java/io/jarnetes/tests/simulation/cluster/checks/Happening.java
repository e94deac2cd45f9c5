package io.jarnetes.tests.simulation.cluster.checks;

import java.util.Locale;

/**
 * Events that are counted in every run, because a run proves nothing about faults that never
 * happened in it.
 */
public enum Happening {
    MESSAGE_LOST,
    MESSAGE_DELAYED,
    MESSAGE_DOUBLED,
    /** A message arrived before an earlier one from the same sender to the same member. */
    MESSAGE_OVERTOOK,
    /** A message was lost in a partition that also stops its answers. */
    CUT_BOTH_WAYS,
    /** A message was lost in a partition that its answers would pass. */
    CUT_ONE_WAY,
    /** All connections of a running member broke. */
    DISCONNECTED,
    /** The cluster was split into two parts with several members each. */
    SPLIT,

    CRASH,
    /** A member crashed during a write or a sync. */
    CRASH_IN_WRITE,
    /** No member was running any more. */
    CRASH_OF_ALL,
    /** A leader crashed right after its first entry was on its own disk, or committed. */
    CRASH_OF_YOUNG_LEADER,
    /** A crash lost a write that wasn't synced. */
    UNSYNCED_LOST,
    /** A crash kept some sectors of a write that wasn't synced, and lost others. */
    WRITE_TORN,
    /** A member found a torn tail in its log and repaired it. */
    TAIL_TORN,
    /** A sync took longer than the time between two heartbeats. */
    DISK_STALLED,
    /** A member was frozen for longer than the shortest election time-out, and then continued. */
    FROZEN,
    /** A clock was off by more than the shortest election time-out. */
    CLOCK_OFF,

    VOTER_ADDED,
    LEARNER_ADDED,
    LEARNER_PROMOTED,
    MEMBER_REMOVED,
    LEADER_REMOVED,
    /** The applier refused a committed membership change. */
    CHANGE_REFUSED,
    /** A member that restarted had a refused membership change among its replayed entries. */
    REFUSED_CHANGE_REPLAYED,
    /** A member was replaced in one step, by joint consensus. */
    JOINT_CHANGE,
    LEADER_TRANSFERRED,
    /** A follower campaigned because its connection to the leader had broken. */
    EARLY_CAMPAIGN,

    /** Uncommitted entries were replaced by a newer leader's. */
    ENTRIES_REPLACED,
    SNAPSHOT_INSTALLED,
    SNAPSHOT_FAILED,

    AUTH_ENABLED,
    /** A request was refused because of users, roles or permissions. */
    AUTH_REFUSED,
    LEASE_REFUSED,
    /** A lease was revoked together with keys. */
    LEASED_KEYS_DELETED,
    /** An alarm stopped a request. */
    ALARM_REFUSED,

    WATCH_RESUMED,
    /** A watcher was told that the revision it needs is compacted. */
    WATCH_COMPACTED,
    /** A watcher had no room for an event, and got it later. */
    WATCH_HELD_UP,
    /** A watcher got a revision that has several events. */
    WATCH_MANY_EVENTS,
    /** A watcher got a progress report. */
    WATCH_PROGRESS;

    /** The name as it is printed. */
    public String words() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
