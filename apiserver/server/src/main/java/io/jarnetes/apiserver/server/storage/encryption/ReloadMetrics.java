package io.jarnetes.apiserver.server.storage.encryption;

import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.metrics.Metrics.Counter;
import io.jarnetes.base.metrics.Metrics.Family;
import io.jarnetes.base.metrics.Metrics.Gauge;
import io.jarnetes.text.Digests;
import java.time.InstantSource;
import java.util.HexFormat;

/** Tells those who rotate a key which file this server uses, and how its reloads went. */
public final class ReloadMetrics {

    private static final String PREFIX = "apiserver_encryption_config_controller_";
    private static final String SERVER = "apiserver_id_hash";

    private final String server;
    private final InstantSource clock;
    private final Family<Counter> reloads;
    private final Family<Gauge> times;
    private final Family<Gauge> applied;

    /**
     * @param serverName the name of this API server's Lease
     */
    public ReloadMetrics(Metrics metrics, String serverName, InstantSource clock) {
        this.server = "sha256:" + Digests.sha256Hex(serverName);
        this.clock = clock;
        reloads =
                metrics.counters(
                        PREFIX + "automatic_reloads_total",
                        "[ALPHA] Reloads of the encryption configuration.",
                        SERVER,
                        "status");
        times =
                metrics.gauges(
                        PREFIX + "automatic_reload_last_timestamp_seconds",
                        "[ALPHA] Time of the last reload of the encryption configuration.",
                        SERVER,
                        "status");
        applied =
                metrics.gauges(
                        PREFIX + "last_config_info",
                        "[ALPHA] Always 1. The hash is that of the encryption configuration in use.",
                        SERVER,
                        "hash");
    }

    void applied(byte[] file) {
        String hash = "sha256:" + HexFormat.of().formatHex(Digests.sha256().digest(file));
        applied.with(server, hash).set(1);
        applied.removeIf(label -> !label.apply("hash").equals(hash));
    }

    void reloaded(boolean success) {
        String status = success ? "success" : "failure";
        times.with(server, status).set(clock.millis() / 1000.0);
        reloads.with(server, status).inc();
    }
}
