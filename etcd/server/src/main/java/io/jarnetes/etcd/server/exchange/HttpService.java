package io.jarnetes.etcd.server.exchange;

import io.jarnetes.etcd.server.budget.ConnectionShare;
import io.jarnetes.etcd.server.budget.Share;
import io.netty.channel.ChannelHandler;
import java.util.List;

/** What a port serves besides gRPC. */
public interface HttpService {
    /** The handlers for a connection with HTTP/1, in the order of a pipeline. */
    List<ChannelHandler> handlers(ConnectionShare memory);

    /** Begins a request that has arrived over HTTP/2. */
    Exchange open(HttpRequestHead request, Share share);

    /**
     * Whether gRPC's limit on pings applies with TLS too. It doesn't at upstream's members, where
     * Go's HTTP server has these connections.
     */
    boolean limitsPings();
}
