package io.jarnetes.apiserver.server.routes;

import io.jarnetes.apiserver.server.bootstrap.Hooks;
import io.jarnetes.apiserver.server.health.EtcdProbe;
import io.jarnetes.apiserver.server.health.HealthCheck;
import io.jarnetes.apiserver.server.health.HealthHandler;
import io.jarnetes.apiserver.server.http.answers.PathMux;
import io.jarnetes.apiserver.server.options.ApiServerConfig;
import io.jarnetes.base.log.Log;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code /healthz}, {@code /livez}, {@code /readyz}, and a path below them for each check. */
@Singleton
public final class HealthPaths {

    private final ApiServerConfig config;
    private final EtcdProbe probe;
    private final Hooks hooks;
    private final Log log;
    private volatile boolean stopping;

    @Inject
    HealthPaths(ApiServerConfig config, EtcdProbe probe, Hooks hooks, Log log) {
        this.config = config;
        this.probe = probe;
        this.hooks = hooks;
        this.log = log;
    }

    /** Lets /readyz fail from now on. */
    public void stopping() {
        stopping = true;
    }

    void install(PathMux mux) {
        List<HealthCheck> first = List.of(HealthCheck.passing("ping"), HealthCheck.passing("log"));
        HealthCheck etcd =
                new HealthCheck("etcd", () -> probe.failure(config.etcd().healthTimeout()));
        List<HealthCheck> live = new ArrayList<>(first);
        live.add(HealthCheck.passing("loopback-serving-certificate"));
        live.add(etcd);
        if (config.etcd().encryptionReload()) {
            // With reloading, upstream has a single check for all KMS plugins, even if there are
            // none.
            live.add(HealthCheck.passing("kms-providers"));
        }
        List<HealthCheck> healthy = new ArrayList<>(live);
        healthy.addAll(hooks.checks());
        long graceEnds = System.nanoTime() + config.requests().livezGrace().toNanos();
        hooks.checks().forEach(check -> live.add(check.from(graceEnds)));
        List<HealthCheck> ready = new ArrayList<>(first);
        ready.add(etcd);
        ready.add(
                new HealthCheck(
                        "etcd-readiness", () -> probe.failure(config.etcd().readyTimeout())));
        ready.add(HealthCheck.passing("informer-sync"));
        ready.addAll(hooks.checks());
        ready.add(
                new HealthCheck(
                        "shutdown",
                        () ->
                                stopping
                                        ? Optional.of("process is shutting down")
                                        : Optional.empty()));
        handle(mux, "healthz", healthy);
        handle(mux, "livez", live);
        handle(mux, "readyz", ready);
    }

    private void handle(PathMux mux, String name, List<HealthCheck> checks) {
        HealthHandler handler = new HealthHandler(name, checks, log);
        mux.handle("/" + name, handler);
        handler.checkPaths().forEach(path -> mux.handle(path, handler));
    }
}
