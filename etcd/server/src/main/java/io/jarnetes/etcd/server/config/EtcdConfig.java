package io.jarnetes.etcd.server.config;

import io.jarnetes.etcd.server.apply.ApplyRules;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a member. Names, meanings and defaults are those of etcd's flags.
 *
 * @param walDir null for {@code member/wal} in the data directory
 * @param timing ticks and time-outs
 */
public record EtcdConfig(
        String name,
        Path dataDir,
        @Nullable Path walDir,
        Urls urls,
        Cluster cluster,
        Timing timing,
        Storage storage,
        Limits limits,
        Tls clientTls,
        Tls peerTls,
        Auth auth,
        Compatibility compatibility,
        boolean metricsExtensive,
        MemberOptions options) {

    /** The upstream version that this member behaves like ({@code --cluster-compatibility}). */
    public enum Compatibility {
        V3_5("3.5.30", ApplyRules.V3_5),
        V3_6("3.6.14", ApplyRules.V3_6),
        V3_7("3.7.4", ApplyRules.V3_7);

        private final String version;
        private final ApplyRules applyRules;

        Compatibility(String version, ApplyRules applyRules) {
            this.version = version;
            this.applyRules = applyRules;
        }

        /** Finds the version by the flag's value, such as "3.6". */
        public static Optional<Compatibility> named(String name) {
            return Arrays.stream(values())
                    .filter(one -> one.clusterVersion().equals(name + ".0"))
                    .findFirst();
        }

        /** Whether this is that version or a newer one. */
        public boolean isAtLeast(Compatibility other) {
            return compareTo(other) >= 0;
        }

        /** How that version applies entries. */
        public ApplyRules applyRules() {
            return applyRules;
        }

        /** The version that this member reports. */
        public String version() {
            return version;
        }

        /** The cluster version that it leads to: major, minor and a zero. */
        public String clusterVersion() {
            return version.substring(0, version.lastIndexOf('.')) + ".0";
        }
    }

    /**
     * @param listenMetrics more addresses for {@code /metrics} and {@code /health}
     * @param listenClientHttp addresses for HTTP clients. If empty, the client URLs serve HTTP too;
     *     otherwise these serve only gRPC
     */
    public record Urls(
            List<URI> listenPeer,
            List<URI> listenClient,
            List<URI> listenMetrics,
            List<URI> listenClientHttp,
            List<URI> advertisePeer,
            List<URI> advertiseClient) {
        public Urls {
            listenPeer = List.copyOf(listenPeer);
            listenClient = List.copyOf(listenClient);
            listenMetrics = List.copyOf(listenMetrics);
            listenClientHttp = List.copyOf(listenClientHttp);
            advertisePeer = List.copyOf(advertisePeer);
            advertiseClient = List.copyOf(advertiseClient);
        }
    }

    /**
     * @param initial names and peer URLs of the members
     * @param existing whether to join a running cluster instead of starting a new one
     */
    public record Cluster(
            Map<String, List<String>> initial,
            boolean existing,
            String token,
            boolean strictReconfigCheck,
            boolean forceNew,
            int maxLearners) {
        public Cluster {
            initial = Map.copyOf(new LinkedHashMap<>(initial));
        }
    }

    /**
     * @param heartbeat one tick
     * @param election how long a member waits without a leader before it campaigns; at least five
     *     heartbeats
     */
    public record Timing(
            Duration heartbeat,
            Duration election,
            boolean preVote,
            Duration watchProgressNotify,
            Duration warningApply) {

        public int electionTicks() {
            return (int) (election.toMillis() / heartbeat.toMillis());
        }

        /** Upstream's time-out of a request: five seconds and two elections. */
        public Duration request() {
            return Duration.ofSeconds(5).plus(election.multipliedBy(2));
        }
    }

    /**
     * @param quotaBytes 0 for the default, below 0 for none
     * @param autoCompaction null for none
     * @param compactionBatchLimit how many revisions one step of a compaction checks
     * @param maxSnapshots how many snapshots to keep; 0 for all. {@code maxWals} does the same for
     *     segments of the log
     */
    public record Storage(
            long snapshotCount,
            long snapshotCatchUpEntries,
            int maxSnapshots,
            int maxWals,
            long quotaBytes,
            @Nullable AutoCompaction autoCompaction,
            Duration batchInterval,
            int batchLimit,
            int compactionBatchLimit,
            Duration compactionSleep,
            boolean unsafeNoFsync) {}

    /** What automatic compaction removes. */
    public sealed interface AutoCompaction {
        /** Removes everything older than this. */
        record Periodic(Duration retention) implements AutoCompaction {}

        /** Removes all but the latest revisions. */
        record Revisions(long retention) implements AutoCompaction {}
    }

    /** Limits for the requests of clients. */
    public record Limits(int maxTxnOps, int maxRequestBytes, int maxConcurrentStreams) {
        /** How much longer a message may be than the request in it. */
        private static final int OVERHEAD_BYTES = 512 * 1024;

        /** The largest size of a message from or to a client. */
        public int maxMessageBytes() {
            return (int) Math.min(Integer.MAX_VALUE, (long) maxRequestBytes + OVERHEAD_BYTES);
        }
    }

    /**
     * Certificates of one side; all null for plain connections.
     *
     * @param clientCertAuth whether clients must bring a certificate of {@code trustedCa}
     * @param auto whether to create a certificate, which nobody can verify
     * @param dialling the certificate for connections to peers, if it isn't {@code cert}
     * @param admission who may connect, of those with a certificate of {@code trustedCa}
     * @param protocol versions and cipher suites of TLS
     */
    public record Tls(
            @Nullable Path cert,
            @Nullable Path key,
            @Nullable Path trustedCa,
            boolean clientCertAuth,
            boolean auto,
            @Nullable Dialling dialling,
            Admission admission,
            io.jarnetes.base.tls.Tls.Protocol protocol) {
        /** No certificates. */
        public static final Tls NONE =
                new Tls(
                        null,
                        null,
                        null,
                        false,
                        false,
                        null,
                        Admission.ALL,
                        io.jarnetes.base.tls.Tls.Protocol.DEFAULT);

        /** The same settings with another certificate. */
        public Tls withIdentity(Path otherCert, Path otherKey) {
            return new Tls(
                    otherCert,
                    otherKey,
                    trustedCa,
                    clientCertAuth,
                    auto,
                    dialling,
                    admission,
                    protocol);
        }

        public Tls withAdmission(Admission who) {
            return new Tls(cert, key, trustedCa, clientCertAuth, auto, dialling, who, protocol);
        }

        public boolean isEmpty() {
            return cert == null && key == null && !auto;
        }
    }

    /** A certificate, and its key. */
    public record Dialling(Path cert, Path key) {}

    /**
     * Who may connect.
     *
     * @param revoked a file with revoked certificates, null for none
     * @param commonNames one of which the certificate's subject must have; empty for any
     * @param hostNames one of which the certificate must name; empty for any
     * @param fromAnyHost whether a peer may come from a host that its certificate doesn't name
     */
    public record Admission(
            @Nullable Path revoked,
            List<String> commonNames,
            List<String> hostNames,
            boolean fromAnyHost) {
        /**
         * Admits every valid certificate. If it names hosts, the client must connect from one of
         * them.
         */
        public static final Admission ALL = new Admission(null, List.of(), List.of(), false);

        public Admission {
            commonNames = List.copyOf(commonNames);
            hostNames = List.copyOf(hostNames);
        }
    }

    /**
     * @param token {@code simple}, or {@code jwt,...}
     */
    public record Auth(String token, int bcryptCost, int tokenTtlSeconds) {}

    /** The same member in a new cluster of these names and peer URLs. */
    public EtcdConfig withInitialCluster(Map<String, List<String>> initial, String token) {
        return withCluster(clusterOf(initial, false, token));
    }

    /** The same member, joining a running cluster. */
    public EtcdConfig withExistingCluster(Map<String, List<String>> initial, String token) {
        return withCluster(clusterOf(initial, true, token));
    }

    private Cluster clusterOf(Map<String, List<String>> initial, boolean existing, String token) {
        return new Cluster(
                initial,
                existing,
                token,
                cluster.strictReconfigCheck(),
                false,
                cluster.maxLearners());
    }

    public EtcdConfig withCluster(Cluster value) {
        return with(parts -> parts.cluster = value);
    }

    public EtcdConfig withUrls(Urls value) {
        return with(parts -> parts.urls = value);
    }

    public EtcdConfig withTls(Tls client, Tls peer) {
        return with(parts -> {
            parts.clientTls = client;
            parts.peerTls = peer;
        });
    }

    public EtcdConfig withStorage(Storage value) {
        return with(parts -> parts.storage = value);
    }

    public EtcdConfig withCompatibility(Compatibility value) {
        return with(parts -> parts.compatibility = value);
    }

    /** How API version 2 is handled; members of 3.6 don't have it. */
    public MemberOptions.V2Api v2() {
        return compatibility == Compatibility.V3_5 || options.v2() == MemberOptions.V2Api.UNCHECKED
                ? options.v2()
                : MemberOptions.V2Api.REFUSED;
    }

    public EtcdConfig withOptions(MemberOptions value) {
        return with(parts -> parts.options = value);
    }

    private EtcdConfig with(Consumer<Parts> change) {
        Parts parts = new Parts(this);
        change.accept(parts);
        return parts.together();
    }

    /** The parts of a configuration while a {@code with} method changes them. */
    private static final class Parts {
        private final EtcdConfig from;
        private Urls urls;
        private Cluster cluster;
        private Storage storage;
        private Tls clientTls;
        private Tls peerTls;
        private Compatibility compatibility;
        private MemberOptions options;

        private Parts(EtcdConfig from) {
            this.from = from;
            urls = from.urls;
            cluster = from.cluster;
            storage = from.storage;
            clientTls = from.clientTls;
            peerTls = from.peerTls;
            compatibility = from.compatibility;
            options = from.options;
        }

        private EtcdConfig together() {
            return new EtcdConfig(
                    from.name,
                    from.dataDir,
                    from.walDir,
                    urls,
                    cluster,
                    from.timing,
                    storage,
                    from.limits,
                    clientTls,
                    peerTls,
                    from.auth,
                    compatibility,
                    from.metricsExtensive,
                    options);
        }
    }

    /** {@code member/wal}, unless another directory is configured. */
    public Path walPath() {
        return walDir == null ? dataDir.resolve("member").resolve("wal") : walDir;
    }

    /** {@code member/snap}. */
    public Path snapPath() {
        return dataDir.resolve("member").resolve("snap");
    }
}
