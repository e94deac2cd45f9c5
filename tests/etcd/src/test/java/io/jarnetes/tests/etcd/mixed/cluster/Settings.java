package io.jarnetes.tests.etcd.mixed.cluster;

import io.jarnetes.etcd.server.program.Extras;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a cluster.
 *
 * @param flags additional flags for every member
 * @param tls the certificates between peers; null for plain connections
 * @param processes whether this project's members also run as processes, so that they can be killed
 * @param proxies whether peers reach each other through a {@link PeerNetwork}; not with TLS
 * @param extras for those of our members that run in this process
 */
public record Settings(
        List<String> flags,
        @Nullable PeerTls tls,
        boolean processes,
        boolean proxies,
        Extras extras) {
    public static final Settings PLAIN = new Settings(List.of(), null, false, false, Extras.NONE);

    public Settings {
        flags = List.copyOf(flags);
    }

    public Settings with(String... more) {
        List<String> all = new ArrayList<>(flags);
        all.addAll(List.of(more));
        return new Settings(all, tls, processes, proxies, extras);
    }

    public Settings withTls(PeerTls certificates) {
        return new Settings(flags, certificates, processes, proxies, extras);
    }

    public Settings asProcesses() {
        return new Settings(flags, tls, true, proxies, extras);
    }

    public Settings withProxies() {
        return new Settings(flags, tls, processes, true, extras);
    }

    public Settings withExtras(Extras added) {
        return new Settings(flags, tls, processes, proxies, added);
    }
}
