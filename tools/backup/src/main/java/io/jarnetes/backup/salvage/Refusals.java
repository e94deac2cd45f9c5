package io.jarnetes.backup.salvage;

import io.jarnetes.etcd.storage.wal.LoggedRequest;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Alarm;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Grant;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Op;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Put;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Txn;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Follows the alarms and authentication, for which etcd refuses requests that are in its WAL. */
final class Refusals {
    private final Knowledge known;
    private final Set<Alarm> alarms = new HashSet<>();
    private boolean allAlarmsKnown;
    private int alarmsSince;
    private int authSince;

    Refusals(Knowledge known) {
        this.known = known;
    }

    /** After a gap, only what an earlier replay has learned is known. */
    void forget(int step) {
        alarms.clear();
        allAlarmsKnown = false;
        authSince = step;
        recallAlarms(step);
    }

    private void recallAlarms(int step) {
        alarmsSince = step;
        Set<Alarm> learned = known.alarmsFrom.get(step);
        if (learned != null) {
            alarms.clear();
            alarms.addAll(learned);
            allAlarmsKnown = true;
        }
    }

    /** Notes the current alarms and authentication. They have held since the last gap or change. */
    void learn(Set<Alarm> raised, boolean authOff) {
        known.alarmsFrom.putIfAbsent(alarmsSince, raised);
        recallAlarms(alarmsSince);
        if (authOff) {
            known.authOffFrom.set(authSince);
        }
    }

    void change(int step, Alarm alarm) {
        if (alarm.raised()) {
            alarms.add(alarm);
        } else {
            boolean bothKinds = has(true) && has(false);
            alarms.remove(new Alarm(true, alarm.member(), alarm.corrupt()));
            // etcd 3.5 then stops obeying the other kind too, and later versions don't.
            if (bothKinds) {
                alarms.clear();
                allAlarmsKnown = false;
            }
        }
        recallAlarms(step);
    }

    void switchAuth(int step) {
        authSince = step;
    }

    private boolean has(boolean corrupt) {
        return !alarms.isEmpty() && alarms.stream().anyMatch(alarm -> alarm.corrupt() == corrupt);
    }

    Set<Alarm> alarms() {
        return alarms;
    }

    /** Permissions aren't evaluated, so with authentication only anchors can decide. */
    Truth allows(LoggedRequest request) {
        // Authentication needs a user, and adding one raises the auth revision above 1.
        boolean authOff = request.authRevision() == 1 || known.authOffFrom.get(authSince);
        Truth allowed =
                Truth.yesOrMaybe(allAlarmsKnown && (authOff || request.op() instanceof Grant));
        if (has(true)) {
            allowed = has(false) ? Truth.MAYBE : Truth.NO;
        }
        return has(false) ? allowed.and(needsSpace(request.op(), 0).not()) : allowed;
    }

    /** A put in either branch counts. Whether one in a nested txn does depends on the version. */
    private static Truth needsSpace(Op op, int depth) {
        return switch (op) {
            case Put _, Grant _ -> Truth.yesOrMaybe(depth <= 1);
            case Txn txn ->
                    Stream.concat(txn.success().stream(), txn.failure().stream())
                            .map(inner -> needsSpace(inner, depth + 1))
                            .reduce(Truth.NO, Truth::or);
            default -> Truth.NO;
        };
    }

    /** Notes that a put of this request was stored. */
    void passed(LoggedRequest request) {
        if (alarms.isEmpty()) {
            learn(Set.of(), request.authRevision() == 0);
        }
    }
}
