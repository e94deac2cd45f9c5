package io.jarnetes.etcd.server.program;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.IgnoredFlags;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.apply.Quota;
import io.jarnetes.etcd.server.boot.DataDirectory;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.etcd.server.config.FeatureGates;
import io.jarnetes.etcd.server.config.InitialClusterFlag;
import io.jarnetes.etcd.server.config.MemberOptions;
import io.jarnetes.etcd.server.net.Sockets;
import io.jarnetes.etcd.storage.disk.DiskException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The first lines of a member's log: warnings about its flags, and its settings under upstream's
 * names. Tokens and passwords of discovery are left out.
 */
final class StartLog {
    private static final List<String> WITHOUT_EFFECT =
            List.of(
                    "backend-bbolt-freelist-type",
                    "discovery-dial-timeout",
                    "downgrade-check-time",
                    "enable-pprof",
                    "experimental-backend-bbolt-freelist-type",
                    "experimental-downgrade-check-time",
                    "experimental-txn-mode-write-with-shared-buffer",
                    "initial-election-tick-advance",
                    "log-package-levels",
                    "socket-reuse-address");

    private final EtcdFlags flags;
    private final EtcdConfig config;
    private final Log log;
    private final Map<String, Object> settings = new LinkedHashMap<>();

    StartLog(EtcdFlags flags, EtcdConfig config, Log log) {
        this.flags = flags;
        this.config = config;
        this.log = log;
    }

    void write(Invocation invocation) {
        invocation.warn(log, IgnoredFlags.warnings(flags.flags, WITHOUT_EFFECT));
        invocation.warn(
                log,
                FeatureGates.warnings(flags.checks.featureGates.get(), config.compatibility()));
        if (config.compatibility() != Compatibility.V3_5) {
            warnOfDeprecated();
        }
        warnOfUnprotected(
                config.urls().listenPeer(),
                config.peerTls(),
                "HTTP",
                "peer-url",
                "--peer-client-cert-auth");
        for (List<URI> urls :
                List.of(config.urls().listenClient(), config.urls().listenClientHttp())) {
            warnOfUnprotected(
                    urls, config.clientTls(), "http or unix", "client-url", "--client-cert-auth");
        }
        addMember();
        addCluster();
        addLimits();
        List<Object> pairs = new ArrayList<>();
        for (Map.Entry<String, Object> setting : settings.entrySet()) {
            Collections.addAll(pairs, setting.getKey(), setting.getValue());
        }
        log.info("starting an etcd server", pairs.toArray());
    }

    private void warnOfDeprecated() {
        if (flags.maxSnapshots.changed()) {
            log.warn("--max-snapshots is deprecated in 3.6 and will be decommissioned in 3.8.");
        }
        if (flags.v2Deprecation.changed()) {
            log.warn(
                    "--v2-deprecation is deprecated and scheduled for removal in v3.8. The default value is enforced, ignoring user input.");
        }
        for (RenamedFlag<?> flag : flags.renamed()) {
            if (flag.old().changed()) {
                log.warn(
                        "--%s is deprecated in v3.6 and will be decommissioned in v3.7. Use '--%s' instead."
                                .formatted(flag.old().name(), flag.now().name()));
            }
        }
    }

    /** Whoever has given certificates may believe that they protect all URLs. */
    private void warnOfUnprotected(
            List<URI> urls, EtcdConfig.Tls tls, String scheme, String key, String authFlag) {
        if (tls.clientCertAuth() && tls.cert() == null && tls.trustedCa() == null) {
            log.warn(authFlag + " has no effect with a self-signed certificate and no authority");
        }
        for (URI url : urls) {
            if (!Sockets.isSecure(url) && !tls.isEmpty()) {
                log.warn(
                        "scheme is %s while key and cert files are present; ignoring key and cert files"
                                .formatted(scheme),
                        key,
                        url);
            }
            if (!Sockets.isSecure(url) && tls.clientCertAuth()) {
                log.warn(
                        "scheme is %s while %s is enabled; ignoring client cert auth for this URL"
                                .formatted(scheme, authFlag),
                        key,
                        url);
            }
        }
    }

    private void addMember() {
        settings.put("etcd-version", config.compatibility().version());
        settings.put("java-version", System.getProperty("java.version"));
        settings.put("max-cpu-available", Runtime.getRuntime().availableProcessors());
        settings.put("member-initialized", isInitialized());
        settings.put("name", config.name());
        settings.put("data-dir", config.dataDir());
        settings.put("wal-dir", flags.walDir.get());
        settings.put("member-dir", config.dataDir().resolve("member"));
        settings.put("force-new-cluster", config.cluster().forceNew());
        settings.put("heartbeat-interval", config.timing().heartbeat());
        settings.put("election-timeout", config.timing().election());
        settings.put("snapshot-count", config.storage().snapshotCount());
        settings.put("max-wals", config.storage().maxWals());
        settings.put("max-snapshots", config.storage().maxSnapshots());
        settings.put("snapshot-catchup-entries", config.storage().snapshotCatchUpEntries());
    }

    private void addCluster() {
        settings.put("initial-advertise-peer-urls", config.urls().advertisePeer());
        settings.put("listen-peer-urls", config.urls().listenPeer());
        settings.put("advertise-client-urls", config.urls().advertiseClient());
        settings.put("listen-client-urls", config.urls().listenClient());
        settings.put("listen-metrics-urls", config.urls().listenMetrics());
        settings.put("cors", config.options().http().origins());
        settings.put("host-whitelist", config.options().http().hosts());
        settings.put("initial-cluster", InitialClusterFlag.text(config.cluster().initial()));
        settings.put("initial-cluster-state", flags.initialClusterState.get());
        settings.put("initial-cluster-token", flags.initialClusterToken.get());
    }

    private void addLimits() {
        long quota = config.storage().quotaBytes();
        settings.put("quota-backend-bytes", quota == 0 ? Quota.DEFAULT_BYTES : quota);
        settings.put("max-request-bytes", config.limits().maxRequestBytes());
        settings.put("max-concurrent-streams", flags.maxConcurrentStreams.get());
        settings.put("pre-vote", config.timing().preVote());
        settings.put("feature-gates", flags.checks.featureGates.get());
        settings.put(
                "initial-corrupt-check",
                config.options().has(MemberOptions.Feature.INITIAL_CORRUPT_CHECK));
        settings.put("corrupt-check-time-interval", config.options().checks().corrupt());
        settings.put("compact-check-time-interval", config.options().checks().compactHash());
        settings.put("auto-compaction-mode", flags.compactionMode.get());
        settings.put("auto-compaction-retention", retention());
        settings.put("max-learners", config.cluster().maxLearners());
        settings.put("v2-deprecation", v2Stage());
    }

    private boolean isInitialized() {
        try {
            return DataDirectory.isInitialized(config);
        } catch (DiskException e) {
            return false; // The start reports it.
        }
    }

    private String v2Stage() {
        return switch (config.v2()) {
            case REFUSED -> "write-only";
            case UNCHECKED -> "write-only-skip-check";
            case KEPT, SERVED -> "not-yet";
        };
    }

    /** Upstream shows a number of revisions as so many nanoseconds. */
    private Duration retention() {
        return switch (config.storage().autoCompaction()) {
            case null -> Duration.ZERO;
            case EtcdConfig.AutoCompaction.Periodic periodic -> periodic.retention();
            case EtcdConfig.AutoCompaction.Revisions revisions ->
                    Duration.ofNanos(revisions.retention());
        };
    }
}
