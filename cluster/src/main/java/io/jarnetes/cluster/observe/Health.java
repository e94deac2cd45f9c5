package io.jarnetes.cluster.observe;

/** How a component is. */
public enum Health {
    OK("ok"),
    LEARNER("learner"),
    REMOVED("removed"),
    /** We can't ask it, or only the API server could tell, which doesn't work. */
    UNKNOWN("unknown"),
    SILENT("no answer"),
    NOSPACE("alarm NOSPACE"),
    CORRUPT("alarm CORRUPT"),
    NO_LEADER("no leader"),
    READS_FAIL("reads fail"),
    SPLIT("not one cluster"),
    REFUSES_ADMIN("refuses admin"),
    NOT_READY("not ready"),
    NOT_JOINED("not joined"),
    LEASE_STALE("lease not renewed"),
    LEASE_AWAITED("waits for its lease"),
    STOPPED("stopped"),
    FAILED("failed");

    final String words;

    Health(String words) {
        this.words = words;
    }

    /** A removed member counts as healthy, because the cluster is complete without it. */
    public boolean isHealthy() {
        return this == OK || this == LEARNER || this == REMOVED;
    }

    public boolean isAlarm() {
        return this == NOSPACE || this == CORRUPT;
    }
}
