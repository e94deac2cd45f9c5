package io.jarnetes.etcd.server.program;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.etcd.server.config.FeatureGates;
import io.jarnetes.etcd.server.config.UrlFlag;
import io.jarnetes.text.flags.FlagException;
import io.jarnetes.text.flags.FlagSyntax;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** etcd's flags. */
final class EtcdFlags {
    /** Flags of etcd 2 and older, which upstream still accepts and ignores. */
    private static final List<String> IGNORED =
            List.of(
                    "cluster-active-size",
                    "cluster-remove-delay",
                    "cluster-sync-interval",
                    "config",
                    "force",
                    "max-result-buffer",
                    "max-retry-attempts",
                    "peer-heartbeat-interval",
                    "peer-election-timeout",
                    "retry-interval",
                    "snapshot",
                    "v",
                    "vv");

    /** Flags that 3.7 no longer has, like all whose names begin with {@code experimental-}. */
    private static final Set<String> UNTIL_36 = Set.of("discovery", "discovery-proxy");

    private static final Set<String> V2_DEPRECATIONS =
            Set.of(
                    "not-yet",
                    "write-only",
                    "write-only-skip-check",
                    "write-only-drop-data",
                    "gone");

    final Flags flags = new Flags(FlagSyntax.GO);
    final Flag<Boolean> help = flags.bool("help", false, "Print this text.");
    final Flag<Boolean> h = flags.bool("h", false, "Print this text.");
    final Flag<Boolean> version = flags.bool("version", false, "Print the version and exit.");
    final Flag<String> configFile =
            flags.string(
                    "config-file",
                    "",
                    "Path to a configuration file; if given, other flags and environment variables"
                            + " are ignored.");
    final TlsFlags tls = new TlsFlags(flags);
    final LogFlags logs = new LogFlags(flags);
    final CheckFlags checks = new CheckFlags(flags);
    final DiscoveryFlags discovery = new DiscoveryFlags(flags);
    private final UnsupportedFlags unsupported = new UnsupportedFlags(flags);

    // The member and its cluster

    final Flag<String> name = flags.string("name", "default", "Name of this member.");
    final Flag<String> dataDir =
            flags.string("data-dir", "", "Path to the data directory (default NAME.etcd).");
    final Flag<String> walDir =
            flags.string("wal-dir", "", "Path to a separate directory for the write-ahead log.");
    final Flag<String> listenPeer =
            urls("listen-peer-urls", "http://localhost:2380", "URLs to listen on for peers.");
    final Flag<String> listenClient =
            urls(
                    "listen-client-urls",
                    "http://localhost:2379",
                    "URLs to listen on for clients: gRPC, and HTTP unless"
                            + " --listen-client-http-urls is given.");
    final Flag<String> listenClientHttp =
            urls(
                    "listen-client-http-urls",
                    "",
                    "URLs to listen on for HTTP; if given, --listen-client-urls serve only gRPC.");
    final Flag<String> listenMetrics =
            urls(
                    "listen-metrics-urls",
                    "",
                    "Additional URLs to listen on for /metrics and health checks.");
    final Flag<String> advertisePeer =
            urls(
                    "initial-advertise-peer-urls",
                    "http://localhost:2380",
                    "URLs at which peers reach this member.");
    final Flag<String> advertiseClient =
            urls(
                    "advertise-client-urls",
                    "http://localhost:2379",
                    "URLs at which clients reach this member.");
    final Flag<String> initialCluster =
            flags.string(
                    "initial-cluster",
                    "",
                    "Initial members, as NAME=PEER-URL,... (default only this member).");
    final Flag<String> initialClusterState =
            flags.string(
                    "initial-cluster-state", "new", "'new' or 'existing'.", EtcdFlags::checkState);
    final Flag<String> initialClusterToken =
            flags.string(
                    "initial-cluster-token",
                    "etcd-cluster",
                    "Gives clusters with the same peer URLs different IDs.");
    final Flag<String> discoverySrv =
            flags.string("discovery-srv", "", "DNS domain whose SRV records list the members.");
    final Flag<String> discoverySrvName =
            flags.string("discovery-srv-name", "", "Suffix of the service's name in SRV records.");
    final RenamedFlag<Integer> maxLearners =
            RenamedFlag.of(
                    "max-learners",
                    name -> flags.integer(name, 1, "Maximum number of learners in the cluster."));
    final Flag<Boolean> strictReconfig =
            flags.bool(
                    "strict-reconfig-check",
                    true,
                    "Refuse membership changes that would cost the quorum.");
    final Flag<Boolean> forceNewCluster =
            flags.bool(
                    "force-new-cluster",
                    false,
                    "Restart this member as a new cluster of one, with its data.");
    final Flag<String> compatibility =
            flags.string(
                    "cluster-compatibility",
                    "3.6",
                    "Version of etcd to behave like: 3.5, 3.6 or 3.7.");

    // Raft

    final Flag<Integer> heartbeat =
            flags.integer("heartbeat-interval", 100, "Milliseconds between heartbeats.");
    final Flag<Integer> election =
            flags.integer(
                    "election-timeout",
                    1000,
                    "Milliseconds without a heartbeat from the leader until an election.");
    final Flag<Boolean> initialElectionTickAdvance =
            flags.bool(
                    "initial-election-tick-advance",
                    true,
                    "Accepted, without effect: the first election always starts early.");
    final Flag<Boolean> preVote =
            flags.bool("pre-vote", true, "Ask the other members before starting an election.");
    final Flag<Duration> raftRead =
            flags.duration(
                    "raft-read-timeout",
                    CheckFlags.PEER_TIMEOUT,
                    "Accepted up to 5s; a peer that is silent for 5s is disconnected.");
    final Flag<Duration> raftWrite =
            flags.duration("raft-write-timeout", CheckFlags.PEER_TIMEOUT, "Accepted up to 5s.");

    // Storage

    final Flag<Long> snapshotCount =
            flags.unsigned("snapshot-count", 10_000, "Number of entries between two snapshots.");
    final RenamedFlag<Long> catchUp =
            RenamedFlag.of(
                    "snapshot-catchup-entries",
                    name ->
                            flags.unsigned(
                                    name,
                                    5_000,
                                    "Number of entries to keep for slow followers after a"
                                            + " snapshot."));
    final Flag<Long> maxSnapshots =
            flags.unsigned(
                    "max-snapshots", 5, "Maximum number of snapshot files to keep; 0 for all.");
    final Flag<Long> maxWals =
            flags.unsigned("max-wals", 5, "Maximum number of WAL files to keep; 0 for all.");
    final Flag<Long> quota =
            flags.longInteger(
                    "quota-backend-bytes",
                    0,
                    "Maximum size of the database in bytes; 0 for 2 GiB.");
    final Flag<String> compactionMode =
            flags.string("auto-compaction-mode", "periodic", "'periodic' or 'revision'.");
    final Flag<String> compactionRetention =
            flags.string(
                    "auto-compaction-retention",
                    "0",
                    "Hours, a duration or a number of revisions to keep; 0 for no compaction.");
    final RenamedFlag<Integer> compactionBatch =
            RenamedFlag.of(
                    "compaction-batch-limit",
                    name ->
                            flags.integer(
                                    name,
                                    1000,
                                    "Maximum number of revisions to remove in one batch of a"
                                            + " compaction."));
    final RenamedFlag<Duration> compactionSleep =
            RenamedFlag.of(
                    "compaction-sleep-interval",
                    name ->
                            flags.duration(
                                    name,
                                    Duration.ofMillis(10),
                                    "Pause between two batches of a compaction."));
    final Flag<Duration> batchInterval =
            flags.duration(
                    "backend-batch-interval",
                    Duration.ZERO,
                    "Maximum time until changes are committed to the database (100ms).");
    final Flag<Integer> batchLimit =
            flags.integer(
                    "backend-batch-limit",
                    0,
                    "Maximum number of changes in one commit to the database (10000).");
    final RenamedFlag<String> freelistType =
            RenamedFlag.of(
                    "backend-bbolt-freelist-type",
                    name -> flags.string(name, "map", "Accepted, without effect."));
    final Flag<Boolean> unsafeNoFsync =
            flags.bool("unsafe-no-fsync", false, "Never sync to disk; data may be lost.");
    final Flag<String> v2Deprecation =
            flags.string(
                    "v2-deprecation",
                    "",
                    "With --cluster-compatibility=3.5, 'write-only' refuses to start with API v2 keys, as newer versions do unless this is 'write-only-skip-check'.",
                    EtcdFlags::checkV2Deprecation);

    // Clients

    final Flag<String> authToken =
            flags.string("auth-token", "simple", "'simple' or 'jwt,pub-key=...,...'.");
    final Flag<Integer> bcryptCost =
            flags.integer("bcrypt-cost", 10, "Cost of the bcrypt algorithm for passwords.");
    final Flag<Integer> authTokenTtl =
            flags.integer("auth-token-ttl", 300, "Seconds that a simple token is valid.");
    final Flag<Integer> maxTxnOps =
            flags.integer("max-txn-ops", 128, "Maximum number of operations in a transaction.");
    final Flag<Integer> maxRequestBytes =
            flags.integer(
                    "max-request-bytes", 1_572_864, "Maximum size of a client request in bytes.");
    final Flag<Long> maxConcurrentStreams =
            flags.longInteger(
                    "max-concurrent-streams",
                    4_294_967_295L,
                    "Maximum number of concurrent streams on a connection.");
    final RenamedFlag<Duration> watchProgress =
            RenamedFlag.of(
                    "watch-progress-notify-interval",
                    name ->
                            flags.duration(
                                    name,
                                    Duration.ofMinutes(10),
                                    "Time between progress notifications of watches."));
    final RenamedFlag<Duration> warningApply =
            RenamedFlag.of(
                    "warning-apply-duration",
                    name ->
                            flags.duration(
                                    name,
                                    Duration.ofMillis(100),
                                    "Log a warning if applying a request takes longer."));
    final RenamedFlag<Duration> warningUnary =
            RenamedFlag.of(
                    "warning-unary-request-duration",
                    name ->
                            flags.duration(
                                    name,
                                    Duration.ofMillis(300),
                                    "Log a warning if a unary request takes longer."));
    final Flag<Duration> keepAliveMin =
            flags.duration(
                    "grpc-keepalive-min-time",
                    Duration.ofSeconds(5),
                    "Clients that ping more often are disconnected.");
    final Flag<Duration> keepAliveInterval =
            flags.duration(
                    "grpc-keepalive-interval",
                    Duration.ofHours(2),
                    "Time between keep-alive pings to clients; 0 for none.");
    final Flag<Duration> keepAliveTimeout =
            flags.duration(
                    "grpc-keepalive-timeout",
                    Duration.ofSeconds(20),
                    "Close a connection if a keep-alive ping isn't answered within this time.");
    final Flag<String> metrics = flags.string("metrics", "basic", "'basic' or 'extensive'.");
    final Flag<Boolean> pprof =
            flags.bool("enable-pprof", false, "Accepted, without effect: use the JVM's tools.");
    final Flag<String> cors =
            flags.string("cors", "*", "Origins that browsers may call the HTTP API from (CORS).");
    final Flag<String> hostWhitelist =
            flags.string(
                    "host-whitelist",
                    "*",
                    "Host names that requests without TLS may have in their Host header.");
    final Flag<Boolean> gateway =
            flags.bool("enable-grpc-gateway", true, "Serve the API as JSON over HTTP at /v3/.");
    final Flag<Boolean> socketReusePort =
            flags.bool("socket-reuse-port", false, "Set SO_REUSEPORT on listening sockets.");
    final Flag<Boolean> socketReuseAddress =
            flags.bool("socket-reuse-address", false, "Accepted: SO_REUSEADDR is always set.");
    final Flag<Boolean> enableV2 =
            flags.bool(
                    "enable-v2", false, "Serve API v2 at /v2/; needs --cluster-compatibility=3.5.");

    /** Whether the values come from a configuration file, for which some defaults differ. */
    boolean fromFile;

    EtcdFlags() {
        IGNORED.forEach(name -> flags.bool(name, false, ""));
    }

    private Flag<String> urls(String name, String initial, String usage) {
        return flags.string(name, initial, usage, UrlFlag::check);
    }

    /** Whether the help shows the flag. Upstream's help leaves out ignored flags. */
    boolean isShown(Flag<?> flag) {
        return !IGNORED.contains(flag.name()) && isKnown(flag);
    }

    /** Whether the emulated version has this flag. */
    boolean isKnown(Flag<?> flag) {
        return !compatibility.get().equals("3.7")
                || !(flag.name().startsWith(RenamedFlag.OLD) || UNTIL_36.contains(flag.name()));
    }

    /**
     * Refuses flags that the emulated version doesn't have, as if they didn't exist.
     *
     * @throws FlagException for the first of them
     */
    void requireKnown() throws FlagException {
        for (Flag<?> flag : flags.all()) {
            if (flag.changed() && !isKnown(flag)) {
                throw new FlagException(
                        FlagException.Kind.UNKNOWN_FLAG,
                        "flag provided but not defined: -" + flag.name());
            }
        }
        Compatibility version = Compatibility.named(compatibility.get()).orElse(Compatibility.V3_6);
        String gates = checks.featureGates.get();
        String newer = FeatureGates.newerThan(version, gates);
        if (newer != null) {
            throw new FlagException(
                    FlagException.Kind.BAD_VALUE,
                    "invalid value \"%s\" for flag -%s: %s"
                            .formatted(gates, FeatureGates.FLAG, newer));
        }
    }

    /**
     * @throws FlagException for a negative value of a flag that has no sign in upstream
     */
    void requireUnsigned() throws FlagException {
        for (Flag<? extends Number> flag :
                List.of(
                        heartbeat,
                        election,
                        bcryptCost,
                        authTokenTtl,
                        maxTxnOps,
                        maxRequestBytes)) {
            if (flag.get().longValue() < 0) {
                throw new FlagException(
                        FlagException.Kind.BAD_VALUE,
                        "invalid value \"%s\" for flag -%s: parse error"
                                .formatted(flag.get(), flag.name()));
            }
        }
    }

    /** Flags that also have an older name. */
    List<RenamedFlag<?>> renamed() {
        return List.of(
                tls.peerSkipClientSan,
                checks.corrupt,
                checks.compactHash,
                checks.bootstrapDefrag,
                checks.downgrade,
                maxLearners,
                catchUp,
                compactionBatch,
                compactionSleep,
                freelistType,
                watchProgress,
                warningApply,
                warningUnary);
    }

    /**
     * @throws BootException if a flag asks for a feature that is missing here
     */
    void refuseLacking() {
        unsupported.refuse();
        for (Flag<Duration> flag : List.of(raftRead, raftWrite)) {
            if (flag.get().compareTo(CheckFlags.PEER_TIMEOUT) > 0) {
                throw new BootException(
                        "--%s above 5s is not supported yet by Jarnetes".formatted(flag.name()));
            }
        }
    }

    private static void checkState(String word) {
        if (!word.equals("new") && !word.equals("existing")) {
            throw new IllegalArgumentException("invalid value");
        }
    }

    private static void checkV2Deprecation(String word) {
        if (!V2_DEPRECATIONS.contains(word)) {
            throw new IllegalArgumentException("invalid value");
        }
    }
}
