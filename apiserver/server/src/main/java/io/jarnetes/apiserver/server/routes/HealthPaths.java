package io.jarnetes.apiserver.server.routes;

import io.jarnetes.apiserver.server.bootstrap.Hooks;
import io.jarnetes.apiserver.server.capacity.MemoryGuard;
import io.jarnetes.apiserver.server.health.EtcdProbes;
import io.jarnetes.apiserver.server.health.HealthCheck;
import io.jarnetes.apiserver.server.health.HealthHandler;
import io.jarnetes.apiserver.server.http.answers.Answers;
import io.jarnetes.apiserver.server.http.answers.PathMux;
import io.jarnetes.apiserver.server.options.ApiServerConfig;
import io.jarnetes.base.log.Log;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** {@code /healthz}, {@code /livez}, {@code /readyz}, and a path below them for each check. */
@Singleton
public final class HealthPaths {

    /** Upstream has no such path. The default policy allows it only to administrators. */
    public static final String DAMAGE = "/debug/damage";

    private final ApiServerConfig config;
    private final EtcdProbes probes;
    private final Hooks hooks;
    private final MemoryGuard memory;
    private final Log log;
    private volatile boolean stopping;

    @Inject
    HealthPaths(
            ApiServerConfig config, EtcdProbes probes, Hooks hooks, MemoryGuard memory, Log log) {
        this.config = config;
        this.probes = probes;
        this.hooks = hooks;
        this.memory = memory;
        this.log = log;
    }

    /** Lets /readyz fail from now on. */
    public void stopping() {
        stopping = true;
    }

    void install(PathMux mux) {
        List<HealthCheck> first = List.of(HealthCheck.passing("ping"), HealthCheck.passing("log"));
        List<HealthCheck> etcd = probes.health(config.etcd().healthTimeout());
        // With reloading, upstream has a single check for all KMS plugins, even if there are none.
        List<HealthCheck> kms =
                config.etcd().encryptionReload()
                        ? List.of(HealthCheck.passing("kms-providers"))
                        : List.of();
        List<HealthCheck> live = new ArrayList<>(first);
        live.add(HealthCheck.passing("loopback-serving-certificate"));
        live.addAll(etcd);
        List<HealthCheck> healthy = new ArrayList<>(live);
        healthy.addAll(kms);
        healthy.addAll(hooks.checks());
        long graceEnds = System.nanoTime() + config.requests().livezGrace().toNanos();
        hooks.checks().forEach(check -> live.add(check.from(graceEnds)));
        List<HealthCheck> ready = new ArrayList<>(first);
        List<HealthCheck> readiness = probes.readiness(config.etcd().readyTimeout());
        for (int i = 0; i < etcd.size(); i++) {
            ready.add(etcd.get(i));
            ready.add(readiness.get(i));
        }
        ready.addAll(kms);
        ready.add(hooks.informerSync());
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
        mux.handle(
                DAMAGE,
                (request, response) -> {
                    Answers.onlyGet(request);
                    ObjectNode report = hooks.damage();
                    memory.report().ifPresent(full -> report.set("memory", full.tree()));
                    Answers.json(response, 200, Answers.tree(report, false));
                });
    }

    private void handle(PathMux mux, String name, List<HealthCheck> checks) {
        HealthHandler handler = new HealthHandler(name, checks, log);
        mux.handle("/" + name, handler);
        handler.checkPaths().forEach(path -> mux.handle(path, handler));
    }
}
