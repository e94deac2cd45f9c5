package io.jarnetes.etcd.server.http;

import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.exchange.Exchange;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.metrics.Statistics;
import io.jarnetes.etcd.server.tasks.Reconfiguration;
import io.jarnetes.etcd.storage.v2store.V2Store;
import java.util.function.Function;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** The routes of API v2, which the module {@code etcd/extras} provides. */
public interface V2Routes {
    /** Begins to read a request; returns null if its path doesn't belong to API v2. */
    @Nullable Exchange open(HttpRequestHead request);

    /** Creates the routes of a member that runs with {@code --enable-v2}. */
    interface Factory {
        /** For a member without the extras. */
        Factory NONE =
                (_, _, _, _, _) -> {
                    throw new BootException("--enable-v2 needs the module etcd-extras");
                };

        /**
         * Called once, while the member starts.
         *
         * @param commonName returns the common name of a client's certificate; empty for none
         */
        V2Routes create(
                EtcdMember member,
                V2Store store,
                Statistics statistics,
                Reconfiguration reconfiguration,
                Function<SSLSession, String> commonName);
    }
}
