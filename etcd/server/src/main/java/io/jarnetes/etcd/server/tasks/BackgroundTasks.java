package io.jarnetes.etcd.server.tasks;

import io.jarnetes.base.ServerTime;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.raft.SoftState;
import io.jarnetes.etcd.raft.StateType;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.server.config.MemberOptions;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.member.MemberEvents;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Decides when each of a member's background tasks runs: by its period, or after an event. */
public final class BackgroundTasks implements MemberEvents, AutoCloseable {
    private static final long LEASE_EXPIRY_PERIOD_MILLIS = 500;
    private static final long V2_EXPIRY_PERIOD_MILLIS = 500;
    private static final long WATCHER_SYNC_PERIOD_MILLIS = 500;
    private static final long VERSION_CHECK_PERIOD_MILLIS = 4_000;

    private final EtcdMember member;
    private final Versions versions;
    private final StorageVersion storageVersion;
    private final AutoCompactor compactor;
    private final CorruptionChecker checker;
    private final ServerTime time;
    private final Log log;
    private final Timers timers;
    private final WatcherSync watchers;
    private final LoginWarmUp logins;
    private ServerTime.@Nullable Following following;

    public BackgroundTasks(
            EtcdMember member,
            Versions versions,
            AutoCompactor compactor,
            CorruptionChecker checker,
            ServerTime time,
            Log log) {
        this.member = member;
        this.versions = versions;
        this.storageVersion = new StorageVersion(member, log);
        this.compactor = compactor;
        this.checker = checker;
        this.time = time;
        this.log = log;
        this.timers = new Timers(member.runtime().loops().next(), member.supervisor());
        this.watchers = new WatcherSync(member, timers);
        this.logins =
                new LoginWarmUp(
                        () -> member.stores().auth().isAuthEnabled(),
                        timers.unlessClosed(
                                "warm-up of logins", () -> member.stores().auth().warmUp()),
                        member.runtime().background());
    }

    public void start() {
        Expiry expiry = new Expiry(member, log);
        timers.inRhythm("leases", LEASE_EXPIRY_PERIOD_MILLIS, expiry::checkLeases);
        following = time.follow(timers.unlessClosed("leases", expiry::checkLeases));
        timers.inRhythm("keys of API v2", V2_EXPIRY_PERIOD_MILLIS, expiry::checkV2Keys);
        timers.inRhythm("versions", VERSION_CHECK_PERIOD_MILLIS, versions::check);
        timers.inRhythm("storage version", VERSION_CHECK_PERIOD_MILLIS, storageVersion::check);
        // Installing a snapshot applies no entries, but can leave watchers behind.
        timers.inRhythm("watchers", WATCHER_SYNC_PERIOD_MILLIS, watchers::check);
        compactor
                .intervalMillis()
                .ifPresent(millis -> every("auto compaction", millis, compactor::check));
        corruptionChecks();
    }

    private void corruptionChecks() {
        MemberOptions options = member.config().options();
        long corrupt = options.checks().corrupt().toMillis();
        if (corrupt > 0) {
            log.info(
                    "enabled corruption checking",
                    "local-member-id",
                    Ids.hex(member.memberId()),
                    "interval",
                    options.checks().corrupt());
            every("corruption check", corrupt, checker::periodic);
        }
        if (options.has(MemberOptions.Feature.COMPACT_HASH_CHECK)) {
            every(
                    "compact hash check",
                    Math.max(1, options.checks().compactHash().toMillis()),
                    checker::compactHash);
        }
    }

    /** Runs the work periodically, for the first time after a whole period. */
    public void every(String name, long millis, Runnable work) {
        timers.every(name, millis, work);
    }

    /** Called on the raft thread when the leader or this member's role changes. */
    public void leadership(SoftState state) {
        if (state.raftState() != StateType.LEADER) {
            member.stores().lessor().demote();
        }
    }

    /** A new leader checks the versions at once. */
    @Override
    public void termBegun() {
        member.runtime().background().execute(timers.unlessClosed("versions", versions::check));
    }

    /** Publishes the member's name and client URLs, and retries until this is committed. */
    public CompletableFuture<Void> publish() {
        return new AttributePublisher(member, timers, log).publish();
    }

    @Override
    public void applied() {
        watchers.checkSoon();
        storageVersion.checkIfChanged();
        logins.check();
    }

    /** Serves the new watcher at once, without waiting for the next round. */
    @Override
    public void watcherBehind() {
        watchers.check();
    }

    @Override
    public void close() {
        timers.close();
        if (following != null) {
            following.close();
        }
    }
}
