package io.jarnetes.etcd.extras.v2http;

import io.jarnetes.etcd.server.exchange.Exchange;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.exchange.Reply;
import io.netty.buffer.ByteBuf;

/** A request to the API. */
final class V2Exchange implements Exchange {
    private final V2Api api;
    private final HttpRequestHead request;
    private final Body body = new Body();
    private Client client = Client.NONE;
    private boolean isGone;

    V2Exchange(V2Api api, HttpRequestHead request) {
        this.api = api;
        this.request = request;
    }

    @Override
    public void body(ByteBuf part) {
        body.add(part);
    }

    @Override
    public long bodyBytes() {
        return body.heldBytes();
    }

    @Override
    public boolean endsWithInput() {
        return request.has("wait");
    }

    @Override
    public void answer(Reply reply) {
        api.answer(request, body, reply, this::began);
    }

    private void began(Client who) {
        client = who;
        if (isGone) {
            who.gone();
        }
    }

    @Override
    public void ready() {
        client.ready();
    }

    @Override
    public void gone() {
        isGone = true;
        client.gone();
    }
}
