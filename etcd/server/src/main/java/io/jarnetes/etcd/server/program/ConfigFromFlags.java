package io.jarnetes.etcd.server.program;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.boot.DataDirectory;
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
import java.nio.file.Path;
import java.time.Duration;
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
        EtcdConfig config = fromFlags();
        String domain = f.discoverySrv.get();
        if (domain.isEmpty() || DataDirectory.isInitialized(config)) {
            return config;
        }
        var members =
                extras.membersInDns(
                        domain,
                        f.discoverySrvName.get(),
                        config.name(),
                        config.urls().advertisePeer(),
                        log);
        return config.withCluster(cluster(members));
    }

    private EtcdConfig fromFlags() {
        EtcdLog.check(f.logs);
        f.renamed().forEach(RenamedFlag::requireOneName);
        f.refuseLacking();
        Set<Feature> features =
                FeatureGates.enabled(f.flags, f.checks.featureGates, compatibility());
        requireMode(f.compactionMode.get());
        String name = f.name.get();
        String dataDir = f.dataDir.get().isEmpty() ? name + ".etcd" : f.dataDir.get();
        EtcdConfig.Urls urls = urls();
        TlsFromFlags tls = new TlsFromFlags(f.tls);
        return new EtcdConfig(
                name,
                Path.of(dataDir),
                Flag.path(f.walDir),
                urls,
                cluster(named(name, urls.advertisePeer())),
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

    private EtcdConfig.Urls urls() {
        List<URI> advertisePeer = advertised(f.advertisePeer);
        List<URI> listenPeer = listened(f.listenPeer);
        List<URI> listenClient = listened(f.listenClient);
        if (!f.fromFile && f.listenClient.changed() && !f.advertiseClient.changed()) {
            throw new BootException(
                    "--advertise-client-urls is required when --listen-client-urls is set explicitly");
        }
        List<URI> listenHttp = listened(f.listenClientHttp);
        for (URI url : listenHttp) {
            if (listenClient.stream()
                    .map(URI::getSchemeSpecificPart)
                    .anyMatch(url.getSchemeSpecificPart()::equals)) {
                throw new BootException(
                        "cannot bind both --listen-client-urls and --listen-client-http-urls on the same url "
                                + url);
            }
        }
        return new EtcdConfig.Urls(
                listenPeer,
                listenClient,
                listened(f.listenMetrics),
                listenHttp,
                advertisePeer,
                advertised(f.advertiseClient));
    }

    private static List<URI> advertised(Flag<String> flag) {
        return UrlFlag.requireHosts(flag.name(), UrlFlag.urls(flag.get()));
    }

    private MemberOptions options(Set<Feature> features) {
        if (!f.fromFile
                && f.tls.selfSignedYears.get() == 0
                && (f.tls.autoTls.get() || f.tls.peerAutoTls.get())) {
            throw new BootException(
                    "selfSignedCertValidity is invalid,it should be greater than 0");
        }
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
                unlessZero(f.warningUnary),
                // A configuration file may have 0 here, which means the default.
                Duration.ofDays(DAYS_A_YEAR * Math.max(1, f.tls.selfSignedYears.get())));
    }

    private V2Api v2() {
        String stage = f.v2Deprecation.get();
        boolean refused = !stage.isEmpty() && !stage.equals("not-yet");
        if (!f.enableV2.get()) {
            if (stage.equals("write-only-skip-check")) {
                return V2Api.UNCHECKED;
            }
            return refused ? V2Api.REFUSED : V2Api.KEPT;
        }
        if (compatibility() != Compatibility.V3_5) {
            String cause =
                    "only etcd 3.5 has API v2; add --cluster-compatibility=3.5, or remove --enable-v2";
            if (!f.fromFile) {
                throw new BootException("flag provided but not defined: -enable-v2: " + cause);
            }
            // Upstream ignores unknown keys in a file, and its old sample file has this one.
            log.warn("enable-v2 is ignored: " + cause);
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

    /** The members that the flags name; only this one if the others are to be discovered. */
    private Map<String, List<String>> named(String name, List<URI> advertisePeer) {
        String text = f.initialCluster.get();
        String domain = f.discoverySrv.get();
        f.discovery.check(joins());
        int named = (domain.isEmpty() ? 0 : 1) + (text.isEmpty() ? 0 : 1);
        if (named + f.discovery.ways() > 1) {
            throw new BootException(
                    "multiple discovery or bootstrap flags are set. Choose one of"
                            + " \"initial-cluster\", \"discovery\", \"discovery-endpoints\" or"
                            + " \"discovery-srv\"");
        }
        return text.isEmpty()
                ? Map.of(name, advertisePeer.stream().map(URI::toString).toList())
                : InitialClusterFlag.parse(text);
    }

    private boolean joins() {
        return f.initialClusterState.get().equals("existing");
    }

    private EtcdConfig.Cluster cluster(Map<String, List<String>> initial) {
        return new EtcdConfig.Cluster(
                initial,
                joins(),
                f.discovery.isGiven() ? f.discovery.clusterToken() : f.initialClusterToken.get(),
                f.strictReconfig.get(),
                f.forceNewCluster.get(),
                f.maxLearners.get());
    }

    private EtcdConfig.Timing timing() {
        int heartbeat = millis(f.heartbeat);
        int election = millis(f.election);
        if ((long) LEAST_ELECTION_HEARTBEATS * heartbeat > election) {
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
                unlessZero(f.watchProgress),
                f.warningApply.get());
    }

    private static int millis(Flag<Integer> flag) {
        if (flag.get() <= 0) {
            throw new BootException(
                    "--%s must be >0 (set to %dms)".formatted(flag.name(), flag.get()));
        }
        return flag.get();
    }

    /** For the flags at which upstream takes zero for the default. */
    private static <T> T unlessZero(T given, Flag<T> flag) {
        boolean zero =
                given instanceof Number number
                        ? number.longValue() == 0
                        : given.equals(Duration.ZERO);
        return zero ? flag.defaultValue() : given;
    }

    private static <T> T unlessZero(RenamedFlag<T> flag) {
        return unlessZero(flag.get(), flag.now());
    }

    private EtcdConfig.Storage storage() {
        Duration interval = f.batchInterval.get();
        return new EtcdConfig.Storage(
                unlessZero(f.snapshotCount.get(), f.snapshotCount),
                unlessZero(f.catchUp),
                count(f.maxSnapshots),
                count(f.maxWals),
                f.quota.get(),
                autoCompaction(),
                interval.isZero() ? Duration.ofMillis(100) : interval,
                f.batchLimit.get() == 0 ? 10_000 : f.batchLimit.get(),
                unlessZero(f.compactionBatch),
                unlessZero(f.compactionSleep),
                f.unsafeNoFsync.get());
    }

    private static int count(Flag<Long> flag) {
        return (int) Math.min(Integer.MAX_VALUE, flag.get());
    }

    private @Nullable AutoCompaction autoCompaction() {
        String retention = f.compactionRetention.get();
        if (retention.isEmpty()) {
            return null;
        }
        boolean plain = retention.matches("\\+?\\d+");
        if (f.compactionMode.get().equals("revision")) {
            long revisions = plain ? number(retention) : duration(retention).toNanos();
            return revisions > 0 ? new AutoCompaction.Revisions(revisions) : null;
        }
        // A number without a unit means hours.
        Duration time = plain ? Duration.ofHours(number(retention)) : duration(retention);
        return time.isPositive() ? new AutoCompaction.Periodic(time) : null;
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
