package io.jarnetes.etcd.server.program;

import io.jarnetes.base.Program;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.http.V2Routes;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * What the module {@code etcd/extras} adds to the program {@code etcd}. The flags are always known;
 * without that module, a member refuses to start if it needs an extra.
 */
public interface Extras {
    /** The core alone. */
    Extras NONE = new Extras() {};

    /** The proxy that these arguments call; null if they are a member's. */
    default @Nullable Program proxy(List<String> args) {
        return null;
    }

    default V2Routes.Factory v2Routes() {
        return V2Routes.Factory.NONE;
    }

    /**
     * The names and peer URLs of the members in a domain's SRV records.
     *
     * @param suffix of the services' names; empty for none
     * @param name this member's name
     * @param own this member's peer URLs
     */
    default Map<String, List<String>> membersInDns(
            String domain, String suffix, String name, List<URI> own, Log log) {
        throw new BootException("--discovery-srv needs the module etcd-extras");
    }

    /**
     * Registers a new member, and waits for the others or for {@code stop}. Returns the
     * configuration with all members.
     */
    default EtcdConfig join(
            DiscoveryService service,
            EtcdConfig config,
            EtcdRuntime runtime,
            CompletableFuture<Void> stop,
            Log log) {
        throw new BootException("discovery needs the module etcd-extras");
    }
}
