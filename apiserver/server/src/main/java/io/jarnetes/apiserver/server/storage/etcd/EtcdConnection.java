package io.jarnetes.apiserver.server.storage.etcd;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.client.EtcdClient;
import io.jarnetes.etcd.client.EtcdClientConfig;
import io.jarnetes.etcd.client.kv.Keys;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslContext;
import java.net.URI;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A connection to the members of etcd. */
public final class EtcdConnection implements AutoCloseable {

    private final EtcdKv kv;
    private final Consumer<List<URI>> onEndpoints;
    private final Runnable onClose;

    private EtcdConnection(EtcdKv kv, Consumer<List<URI>> onEndpoints, Runnable onClose) {
        this.onEndpoints = onEndpoints;
        this.kv = kv;
        this.onClose = onClose;
    }

    /** Uses an existing connection, which stays open when this one is closed. */
    public static EtcdConnection to(EtcdKv kv) {
        return new EtcdConnection(kv, _ -> {}, () -> {});
    }

    /**
     * Doesn't wait for a response.
     *
     * @param endpoints the members, as URLs or as {@code HOST:PORT}
     * @param keyPrefix such as {@code /registry/}
     * @param tls null for plain http
     * @throws IllegalArgumentException for an endpoint in another form
     */
    public static EtcdConnection open(
            List<String> endpoints,
            String keyPrefix,
            @Nullable SslContext tls,
            EventLoopGroup loops,
            Log log) {
        List<URI> urls = endpoints.stream().map(endpoint -> url(endpoint, tls != null)).toList();
        EtcdClient client = new EtcdClient(EtcdClientConfig.of(urls, tls), loops);
        // Upstream's check for /readyz reads this key too, so a role in etcd is likely to cover it.
        client.avoidUnhealthyMembers(Keys.utf8(keyPrefix + "health"), log);
        return new EtcdConnection(
                new EtcdClientKv(client, keyPrefix), client::useEndpoints, client::close);
    }

    /** See {@link EtcdClientConfig#url}. */
    public static URI url(String endpoint, boolean tlsGiven) {
        return EtcdClientConfig.url(endpoint, tlsGiven);
    }

    /** Sends later requests to these members, if this connection was made by {@link #open}. */
    public void useEndpoints(List<String> urls) {
        onEndpoints.accept(urls.stream().map(URI::create).toList());
    }

    public EtcdKv kv() {
        return kv;
    }

    @Override
    public void close() {
        onClose.run();
    }
}
