package io.jarnetes.etcd.server.tasks;

import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import java.util.concurrent.atomic.AtomicBoolean;

/** Lets slow watchers catch up, on the background pool. Any thread may call. */
final class WatcherSync {
    private static final long CHECK_DELAY_MILLIS = 100;
    private static final long VICTIM_RETRY_MILLIS = 10;

    private final EtcdMember member;
    private final Timers timers;
    private final AtomicBoolean syncing = new AtomicBoolean();
    private final AtomicBoolean checkPending = new AtomicBoolean();

    WatcherSync(EtcdMember member, Timers timers) {
        this.member = member;
        this.timers = timers;
    }

    /** Serves the slow watchers now, and keeps checking until none is left. */
    void check() {
        Mvcc mvcc = member.stores().mvcc();
        if (mvcc.watcherCounts().slow() == 0) {
            return;
        }
        if (syncing.compareAndSet(false, true)) {
            member.runtime().background().execute(member.supervisor().vital(this::sync));
        }
        checkSoon();
    }

    /** Schedules one check for slow watchers, unless one is already pending. */
    void checkSoon() {
        if (timers.closed() || checkPending.get() || checkPending.getAndSet(true)) {
            return;
        }
        Runnable round =
                () -> {
                    checkPending.set(false);
                    check();
                };
        timers.after("watchers", CHECK_DELAY_MILLIS, round);
    }

    private void sync() {
        boolean victims = false;
        try {
            Mvcc mvcc = member.stores().mvcc();
            boolean more = true;
            while (more && !timers.closed()) {
                more = mvcc.syncWatchers();
            }
            victims = mvcc.syncVictims();
        } finally {
            syncing.set(false);
        }
        if (victims && !timers.closed()) {
            timers.after("watchers", VICTIM_RETRY_MILLIS, this::check);
        }
    }
}
