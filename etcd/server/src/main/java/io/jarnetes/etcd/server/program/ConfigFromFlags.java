package io.jarnetes.etcd.server.program;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.config.EtcdConfig.AutoCompaction;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.etcd.server.config.FeatureGates;
import io.jarnetes.etcd.server.config.InitialClusterFlag;
import io.jarnetes.etcd.server.config.MemberOptions;
import io.jarnetes.etcd.server.config.MemberOptions.Checks;
import io.jarnetes.etcd.server.config.MemberOptions.Feature;
import io.jarnetes.etcd.server.config.MemberOptions.HttpAccess;
import io.jarnetes.etcd.server.config.MemberOptions.KeepAlive;
import io.jarnetes.etcd.server.config.MemberOptions.V2Api;
import io.jarnetes.etcd.server.config.UrlFlag;
import io.jarnetes.text.GoDuration;
import io.jarnetes.text.GoStrconv;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns flags into a configuration, with upstream's checks. */
final class ConfigFromFlags {
    private static final int LEAST_ELECTION_HEARTBEATS = 5;
    private static final int DAYS_A_YEAR = 365;
    private static final int LONGEST_ELECTION_MILLIS = 50_000;

    private final EtcdFlags f;
    private final Extras extras;
    private final Log log;

    ConfigFromFlags(EtcdFlags flags) {
        this(flags, Extras.NONE, Log.none());
    }

    ConfigFromFlags(EtcdFlags flags, Extras extras, Log log) {
        f = flags;
        this.extras = extras;
        this.log = log;
    }

    /**
     * @throws BootException for values that upstream also refuses
     */
    EtcdConfig config() {
        EtcdLog.check(f.logs);
        f.renamed().forEach(RenamedFlag::requireOneName);
        f.refuseLacking();
        Set<Feature> features =
                FeatureGates.enabled(f.flags, f.checks.featureGates, compatibility());
        requireMode(f.compactionMode.get());
        String name = f.name.get();
        String dataDir = f.dataDir.get().isEmpty() ? name + ".etcd" : f.dataDir.get();
        List<URI> advertisePeer =
                UrlFlag.requireNetwork(f.advertisePeer.name(), UrlFlag.urls(f.advertisePeer.get()));
        UrlFlag.requireNetwork(f.listenPeer.name(), UrlFlag.urls(f.listenPeer.get()));
        List<URI> listenClient = listened(f.listenClient);
        if (!f.fromFile && f.listenClient.changed() && !f.advertiseClient.changed()) {
            throw new BootException(
                    "--advertise-client-urls is required when --listen-client-urls is set"
                            + " explicitly");
        }
        TlsFromFlags tls = new TlsFromFlags(f.tls);
        return new EtcdConfig(
                name,
                Path.of(dataDir),
                Flag.path(f.walDir),
                new EtcdConfig.Urls(
                        listened(f.listenPeer),
                        listenClient,
                        listened(f.listenMetrics),
                        listened(f.listenClientHttp),
                        advertisePeer,
                        UrlFlag.urls(f.advertiseClient.get())),
                cluster(name, Path.of(dataDir), advertisePeer),
                timing(),
                storage(),
                new EtcdConfig.Limits(
                        f.maxTxnOps.get(),
                        f.maxRequestBytes.get(),
                        (int) Math.min(Integer.MAX_VALUE, f.maxConcurrentStreams.get())),
                tls.ofClients(),
                tls.ofPeers(),
                new EtcdConfig.Auth(f.authToken.get(), f.bcryptCost.get(), f.authTokenTtl.get()),
                compatibility(),
                f.metrics.get().equals("extensive"),
                options(features));
    }

    private MemberOptions options(Set<Feature> features) {
        if (f.checks.compactHash.get().toNanos() <= 0) {
            throw new BootException(
                    "--compact-hash-check-time must be >0 (set to "
                            + GoDuration.format(f.checks.compactHash.get())
                            + ")");
        }
        return new MemberOptions(
                new HttpAccess(allOr(f.cors.get()), allOr(f.hostWhitelist.get()), f.gateway.get()),
                new KeepAlive(
                        f.keepAliveMin.get(), f.keepAliveInterval.get(), f.keepAliveTimeout.get()),
                new Checks(
                        f.checks.corrupt.get(),
                        f.checks.compactHash.get(),
                        f.checks.bootstrapDefrag.get()),
                features,
                v2(),
                f.socketReusePort.get(),
                f.warningUnary.get(),
                // A configuration file may have 0 here, which means the default.
                Duration.ofDays(DAYS_A_YEAR * Math.max(1, f.tls.selfSignedYears.get())));
    }

    private V2Api v2() {
        String stage = f.v2Deprecation.get();
        boolean refused = !stage.isEmpty() && !stage.equals("not-yet");
        if (!f.enableV2.get()) {
            return refused ? V2Api.REFUSED : V2Api.KEPT;
        }
        if (compatibility() != Compatibility.V3_5) {
            log.warn(
                    "--enable-v2 has no effect, because etcd 3.6 has no API v2; start the member"
                            + " with --cluster-compatibility 3.5 to have it");
        } else if (refused) {
            throw new BootException(
                    "--enable-v2 and --v2-deprecation=" + stage + " are mutually exclusive");
        }
        return V2Api.SERVED;
    }

    /** Splits text at its commas. Like in upstream, an empty text means all. */
    private static List<String> allOr(String words) {
        return words.isEmpty() ? List.of("*") : List.of(words.split(",", -1));
    }

    private Compatibility compatibility() {
        return Compatibility.named(f.compatibility.get())
                .orElseThrow(() ->
                        new BootException(
                                "--cluster-compatibility is \""
                                        + f.compatibility.get()
                                        + "\", must be 3.5, 3.6 or 3.7"));
    }

    private static List<URI> listened(Flag<String> flag) {
        List<URI> urls = UrlFlag.urls(flag.get());
        UrlFlag.requireAddresses(urls);
        return urls;
    }

    private EtcdConfig.Cluster cluster(String name, Path dataDir, List<URI> advertisePeer) {
        Map<String, List<String>> initial = new LinkedHashMap<>();
        String text = f.initialCluster.get();
        String domain = f.discoverySrv.get();
        boolean existing = f.initialClusterState.get().equals("existing");
        f.discovery.check(existing);
        int named = (domain.isEmpty() ? 0 : 1) + (text.isEmpty() ? 0 : 1);
        if (named + f.discovery.ways() > 1) {
            throw new BootException(
                    "multiple discovery or bootstrap flags are set. Choose one of"
                            + " \"initial-cluster\", \"discovery\", \"discovery-endpoints\" or"
                            + " \"discovery-srv\"");
        }
        if (!domain.isEmpty() && !Files.exists(dataDir.resolve("member"))) {
            initial.putAll(
                    extras.membersInDns(
                            domain, f.discoverySrvName.get(), name, advertisePeer, log));
        } else if (text.isEmpty()) {
            initial.put(name, advertisePeer.stream().map(URI::toString).toList());
        } else {
            initial.putAll(InitialClusterFlag.parse(text));
        }
        return new EtcdConfig.Cluster(
                initial,
                existing,
                f.discovery.isGiven() ? f.discovery.clusterToken() : f.initialClusterToken.get(),
                f.strictReconfig.get(),
                f.forceNewCluster.get(),
                f.maxLearners.get());
    }

    private EtcdConfig.Timing timing() {
        int heartbeat = f.heartbeat.get();
        int election = f.election.get();
        if (heartbeat <= 0 || election <= 0) {
            throw new BootException(
                    "--heartbeat-interval and --election-timeout must be >0 (set to "
                            + heartbeat
                            + "ms and "
                            + election
                            + "ms)");
        }
        if (LEAST_ELECTION_HEARTBEATS * heartbeat > election) {
            throw new BootException(
                    "--election-timeout["
                            + election
                            + "ms] should be at least as 5 times as --heartbeat-interval["
                            + heartbeat
                            + "ms]");
        }
        if (election > LONGEST_ELECTION_MILLIS) {
            throw new BootException(
                    "--election-timeout["
                            + election
                            + "ms] is too long, and should be set less"
                            + " than 50000ms");
        }
        return new EtcdConfig.Timing(
                Duration.ofMillis(heartbeat),
                Duration.ofMillis(election),
                f.preVote.get(),
                f.watchProgress.get(),
                f.warningApply.get());
    }

    private EtcdConfig.Storage storage() {
        Duration interval = f.batchInterval.get();
        return new EtcdConfig.Storage(
                f.snapshotCount.get(),
                f.catchUp.get(),
                count(f.maxSnapshots),
                count(f.maxWals),
                f.quota.get(),
                autoCompaction(),
                interval.isZero() ? Duration.ofMillis(100) : interval,
                f.batchLimit.get() == 0 ? 10_000 : f.batchLimit.get(),
                f.compactionBatch.get(),
                f.compactionSleep.get(),
                f.unsafeNoFsync.get());
    }

    private static int count(Flag<Long> flag) {
        return (int) Math.min(Integer.MAX_VALUE, flag.get());
    }

    private @Nullable AutoCompaction autoCompaction() {
        String retention = f.compactionRetention.get();
        if (retention.equals("0") || retention.isEmpty()) {
            return null;
        }
        return switch (f.compactionMode.get()) {
            case "revision" -> new AutoCompaction.Revisions(number(retention));
            case "periodic", "" ->
                    new AutoCompaction.Periodic(
                            // A number without a unit means hours.
                            retention.chars().allMatch(Character::isDigit)
                                    ? Duration.ofHours(number(retention))
                                    : duration(retention));
            default -> throw new IllegalStateException("a mode that was let through");
        };
    }

    private static void requireMode(String mode) {
        if (!Set.of("", "periodic", "revision").contains(mode)) {
            throw new BootException("unknown auto-compaction-mode \"" + mode + "\"");
        }
    }

    private static long number(String retention) {
        try {
            return GoStrconv.atoi(retention);
        } catch (NumberFormatException e) {
            throw new BootException("error parsing CompactionRetention: " + e.getMessage(), e);
        }
    }

    private static Duration duration(String retention) {
        try {
            return GoDuration.parse(retention);
        } catch (IllegalArgumentException e) {
            throw new BootException("error parsing CompactionRetention: " + e.getMessage(), e);
        }
    }
}
