package io.jarnetes.etcd.server.http;

import io.jarnetes.etcd.rpc.wire.Refusal;
import io.jarnetes.etcd.server.budget.BufferSize;
import io.jarnetes.etcd.server.budget.Share;
import io.jarnetes.etcd.server.exchange.Exchange;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.exchange.Reply;
import io.jarnetes.etcd.server.gateway.Gateway;
import io.netty.buffer.ByteBuf;
import io.netty.util.concurrent.EventExecutor;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One request to a site, over any version of HTTP. The body of a refused request isn't kept. */
final class SiteExchange implements Exchange {
    /** An estimate of the memory of an open request, without its headers and body. */
    private static final int REQUEST_BYTES = 2 << 10;

    private final HttpSite site;
    private final HttpRequestHead request;
    private final BufferSize bodySize;
    private @Nullable HttpAnswer refusal;
    private @Nullable Exchange inner;

    SiteExchange(HttpSite site, HttpRequestHead request, Share share) {
        this.site = site;
        this.request = request;
        this.bodySize = new BufferSize(share);
        share.add(REQUEST_BYTES + 2 * request.bytes());
        refusal = site.refusal(request);
        inner = refusal == null ? site.open(request) : null;
    }

    HttpRequestHead request() {
        return request;
    }

    /** The gateway, if the request may continue as a WebSocket. */
    @Nullable Gateway socket() {
        return refusal == null ? site.socket(request) : null;
    }

    void refuse(HttpAnswer answer) {
        refusal = answer;
        inner = null;
        bodySize.set(0);
    }

    @Override
    public void body(ByteBuf part) {
        if (inner == null) {
            return;
        }
        inner.body(part);
        try {
            // The body is copied when it is parsed.
            bodySize.reserve(2 * bodyBytes());
        } catch (Refusal e) {
            refuse(HttpAnswer.text(503, e.description() + "\n"));
        }
    }

    @Override
    public long bodyBytes() {
        return inner == null ? 0 : inner.bodyBytes();
    }

    @Override
    public boolean endsWithInput() {
        return inner != null && inner.endsWithInput();
    }

    @Override
    public void answer(Reply plain) {
        Reply reply = new WithHeaders(plain, site.headers(request));
        if (refusal != null) {
            refusal.write(reply);
        } else if (inner != null) {
            inner.answer(reply);
        } else {
            site.handle(request)
                    .exceptionally(failure -> HttpAnswer.text(500, failure.getMessage() + "\n"))
                    .thenAccept(answer -> answer.write(reply));
        }
    }

    @Override
    public void ready() {
        if (inner != null) {
            inner.ready();
        }
    }

    @Override
    public void gone() {
        if (inner != null) {
            inner.gone();
        }
    }

    /** Adds the headers that the site gives every response. */
    private record WithHeaders(Reply reply, Map<String, String> common) implements Reply {
        private Map<String, String> all(Map<String, String> own) {
            Map<String, String> all = new HashMap<>(common);
            all.putAll(own);
            return all;
        }

        @Override
        public EventExecutor loop() {
            return reply.loop();
        }

        @Override
        public Share share() {
            return reply.share();
        }

        @Override
        public void whole(int status, Map<String, String> headers, byte[] json) {
            reply.whole(status, all(headers), json);
        }

        @Override
        public void begin(int status, Map<String, String> headers) {
            reply.begin(status, all(headers));
        }

        @Override
        public void line(byte[] json) {
            reply.line(json);
        }

        @Override
        public void end() {
            reply.end();
        }

        @Override
        public boolean isReady() {
            return reply.isReady();
        }
    }
}
