package io.jarnetes.console.store;

import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.backup.writes.Describer;
import io.jarnetes.backup.writes.Write;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.probe.Consensus;
import io.jarnetes.console.store.Journal.Entry;
import io.jarnetes.etcd.access.reader.KeyChange;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.ReadException;
import io.jarnetes.etcd.access.reader.ReadException.Reason;
import io.jarnetes.etcd.access.reader.StoreReader;
import io.jarnetes.etcd.access.reader.StoreReader.Changes;
import io.jarnetes.etcd.access.reader.StoreReader.Position;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps a {@link Mirror} up to date, through failures of members, compactions and restores. */
public final class Follower implements AutoCloseable {
    /** How many revisions from before the first request are read into the journal. */
    private static final int EARLIER_REVISIONS = 5000;

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final Duration LONG_PAUSE = Duration.ofSeconds(30);

    /** A member with a leader that is behind us this often has a shorter history than ours. */
    private static final int MAX_TIMES_BEHIND = 12;

    private static final String FIRST_NAMESPACE = "/registry/namespaces/kube-system";

    private final StoreReader store;
    private final Describer describer;
    private final Mirror mirror;
    private final Log log;
    private final Thread thread;
    private volatile boolean closed;

    /** The revision of the loaded keys; 0 if they have to be loaded. */
    private long loadedAt;

    private long cluster;
    private @Nullable Pair lastSeen;
    private String plainIdentity = "";
    private boolean foundEmpty;
    private int timesBehind;
    private int failures;

    /** Starts to follow. */
    public Follower(StoreReader store, Describer describer, Mirror mirror, Log log) {
        this.store = store;
        this.describer = describer;
        this.mirror = mirror;
        this.log = log;
        // Not a virtual thread: describing thousands of writes would hold a carrier.
        thread = Thread.ofPlatform().daemon().name("console-follower").unstarted(this::run);
        thread.setUncaughtExceptionHandler((_, error) -> broke(error));
        thread.start();
    }

    private void run() {
        while (!closed) {
            Duration pause = PAUSE;
            try {
                follow();
            } catch (ReadException e) {
                failed(e);
            } catch (RuntimeException e) {
                broke(e);
                loadedAt = 0;
                pause = LONG_PAUSE;
            }
            LockSupport.parkNanos(pause.toNanos());
        }
    }

    private void broke(Throwable e) {
        log.error("The console can't follow etcd", "err", e);
        mirror.report(
                State.UNREADABLE,
                e instanceof KeyIndex.FullException
                        ? e.getMessage()
                        : "the console failed; its log says why");
    }

    private void failed(ReadException e) {
        if (e.reason() == Reason.COMPACTED) {
            loadedAt = 0;
        } else if (e.reason() != Reason.FUTURE_REVISION && ++failures > 1) {
            // The first failure may only be the change to another member.
            mirror.report(State.UNREADABLE, explained(e));
        }
    }

    /** Says what to do about a store that can't be read. */
    public static String explained(ReadException e) {
        String error = String.valueOf(e.getMessage());
        if (e.reason() == Reason.DAMAGED) {
            return error;
        }
        boolean refused =
                Stream.of("user name is empty", "permission denied", "authentication failed")
                        .anyMatch(error::contains);
        return refused
                ? "etcd refuses the console (%s): it needs --user NAME:PASSWORD of a user who may read all keys"
                        .formatted(error)
                : "etcd doesn't answer (%s): check that it runs, and that its address and certificates are right"
                        .formatted(error);
    }

    private void follow() {
        Position position = store.position();
        if (loadedAt == 0 || position.cluster() != cluster || !sameHistory(position)) {
            load(position);
        }
        try (Changes changes = store.changes(mirror.head() + 1)) {
            while (!closed) {
                report(store.position());
                long end = System.nanoTime() + CHECK_INTERVAL.toNanos();
                while (!closed && end - System.nanoTime() > 0) {
                    add(changes.next(PAUSE));
                }
                State state = mirror.state();
                mirror.compactedAt(store.compacted(state.compacted(), state.revision()));
                failures = 0;
            }
        }
    }

    /** A restored cluster may have the same ID, so this looks for the last write that we saw. */
    private boolean sameHistory(Position position) {
        try {
            // Any key tells whether the store has reached our revision.
            store.get("/", mirror.state().revision());
        } catch (ReadException e) {
            if (e.reason() == Reason.FUTURE_REVISION) {
                report(position);
                foundEmpty |= position.revision() == 1;
                if (position.hasLeader() && ++timesBehind > MAX_TIMES_BEHIND) {
                    return false;
                }
            }
            throw e;
        }
        timesBehind = 0;
        Pair seen = lastSeen;
        if (seen == null) {
            return true;
        }
        Pair found = store.get(seen.key(), seen.revision());
        return found == null
                ? seen.deleted()
                : found.revision() == seen.revision() && Arrays.equals(found.value(), seen.value());
    }

    private void load(Position position) {
        loadedAt = 0;
        KeyIndex keys = new KeyIndex();
        long at = store.keys("", 0, keys::apply);
        long compacted = store.compacted(0, at);
        Pair namespace = store.get(FIRST_NAMESPACE, at);
        if (namespace == null) {
            identify(position);
        } else {
            identify(describer.describe(new KeyChange(null, namespace), null));
        }
        // Revision 1 is the empty store.
        mirror.load(keys, at, compacted, Math.max(Math.max(1, compacted), at - EARLIER_REVISIONS));
        loadedAt = at;
        cluster = position.cluster();
        lastSeen = null;
        timesBehind = 0;
    }

    private void report(Position position) {
        // One member can't tell an election from a lost quorum.
        mirror.report(State.word(position.hasLeader() ? Consensus.LED : Consensus.ELECTING), null);
    }

    /**
     * etcd derives its cluster ID from its flags, so a new cluster has the old one's. Kubernetes
     * has an identity that outlasts restarts. Any other cluster is new if we have found it empty.
     */
    private void identify(Position position) {
        if (plainIdentity.isEmpty() || position.cluster() != cluster || foundEmpty) {
            plainIdentity = UUID.randomUUID().toString();
        }
        foundEmpty = false;
        mirror.identify(plainIdentity);
    }

    private void identify(Write write) {
        if (write.key().equals(FIRST_NAMESPACE) && write.object() != null) {
            mirror.identify(write.object().uid());
        }
    }

    private void add(List<KeyChange> changes) {
        Long now = System.currentTimeMillis();
        List<Entry> entries = new ArrayList<>();
        for (KeyChange change : changes) {
            lastSeen = change.after();
            entries.add(
                    new Entry(
                            change,
                            describer.describe(
                                    change, change.after().revision() > loadedAt ? now : null)));
        }
        entries.forEach(entry -> identify(entry.write));
        mirror.add(entries);
        if (changes.isEmpty() && store instanceof SalvagedStore) {
            mirror.skipLostRevisions();
        }
    }

    /** Doesn't interrupt the thread, which may be reading a snapshot file. */
    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
