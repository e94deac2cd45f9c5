package io.jarnetes.launcher.observe;

import io.jarnetes.launcher.network.ApiProbe;
import io.jarnetes.pki.PkiDirectory;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether etcd works. The API server starts to listen only after etcd has answered it, so in
 * a quick start its answer is enough, and no connection to etcd is needed. If that takes long, this
 * class asks the members for their health, to find out which one is late.
 */
public final class EtcdProbe implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(2);

    /** How often one member is checked before the next one gets its turn. */
    private static final int LOOKS = 100;

    private final long began = System.nanoTime();
    private final ApiProbe api;
    private final List<String> endpoints;
    private final @Nullable PkiDirectory pki;
    private volatile @Nullable ApiProbe member;
    private volatile boolean closed;
    private int looks;

    /**
     * @param api the API server that uses this etcd
     * @param pki keys and certificates; null if etcd speaks plain HTTP
     */
    public EtcdProbe(ApiProbe api, List<String> endpoints, @Nullable PkiDirectory pki) {
        this.api = api;
        this.endpoints = endpoints;
        this.pki = pki;
    }

    /** Whether etcd has a leader and answers. */
    boolean healthy() {
        if (api.answers()) {
            return true;
        }
        return System.nanoTime() - began > PATIENCE.toNanos() && memberHealthy();
    }

    private boolean memberHealthy() {
        ApiProbe asked = member;
        if (asked == null || looks % LOOKS == 0) {
            if (asked != null) {
                asked.close();
            }
            asked = probe(endpoints.get(looks / LOOKS % endpoints.size()), pki);
            member = asked;
        }
        looks++;
        return !closed && asked.get("/health").isPresent();
    }

    /** A probe of one member. */
    public static ApiProbe probe(String endpoint, @Nullable PkiDirectory pki) {
        return ApiProbe.member(endpoint, pki, ApiProbe.STARTING);
    }

    @Override
    public void close() {
        closed = true;
        ApiProbe asked = member;
        if (asked != null) {
            asked.close();
        }
    }
}
