package io.jarnetes.etcd.server.http;

import io.jarnetes.etcd.rpc.wire.Http2;
import io.jarnetes.etcd.server.budget.ConnectionShare;
import io.jarnetes.etcd.server.budget.Share;
import io.jarnetes.etcd.server.exchange.Exchange;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.exchange.HttpService;
import io.netty.channel.ChannelHandler;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import java.util.List;

/** Serves a site over both versions of HTTP. */
public record SiteService(HttpSite site, boolean limitsPings) implements HttpService {
    private static final int MAX_CHUNK_BYTES = 64 << 10;

    @Override
    public List<ChannelHandler> handlers(ConnectionShare memory) {
        UndecodedInput input = new UndecodedInput(memory.open(0));
        return List.of(
                input,
                new HttpServerCodec(
                        Http2.MAX_HEADER_BYTES, Http2.MAX_HEADER_BYTES, MAX_CHUNK_BYTES),
                new HttpServerExpectContinueHandler(),
                new HttpChannel(site, memory, input));
    }

    @Override
    public Exchange open(HttpRequestHead request, Share share) {
        return new SiteExchange(site, request, share);
    }
}
