package io.jarnetes.etcd.extras;

import io.jarnetes.base.Program;
import io.jarnetes.base.SrvRecords;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.extras.discovery.ClusterDiscovery;
import io.jarnetes.etcd.extras.discovery.SrvDiscovery;
import io.jarnetes.etcd.extras.proxy.ProxyProgram;
import io.jarnetes.etcd.extras.v2http.V2Api;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.http.V2Routes;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.program.DiscoveryService;
import io.jarnetes.etcd.server.program.Extras;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The extras of the program {@code etcd}. */
public final class EtcdExtras implements Extras {
    @Override
    public @Nullable Program proxy(List<String> args) {
        return ProxyProgram.isCalled(args) ? new ProxyProgram() : null;
    }

    @Override
    public V2Routes.Factory v2Routes() {
        return V2Api::new;
    }

    @Override
    public Map<String, List<String>> membersInDns(
            String domain, String suffix, String name, List<URI> own, Log log) {
        return new SrvDiscovery(new SrvRecords(SrvRecords.SYSTEM), log)
                .members(domain, suffix, name, own);
    }

    @Override
    public EtcdConfig join(
            DiscoveryService service,
            EtcdConfig config,
            EtcdRuntime runtime,
            CompletableFuture<Void> stop,
            Log log) {
        return ClusterDiscovery.joined(service, config, runtime, stop, log);
    }
}
