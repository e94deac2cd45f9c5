package io.jarnetes.etcd.server.gateway;

import io.jarnetes.etcd.server.exchange.Exchange;
import io.jarnetes.etcd.server.exchange.Reply;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/** A request to the gateway. */
final class GatewayExchange implements Exchange {
    private final Gateway gateway;
    private final GatewayRequest request;
    private @Nullable GatewayCall<?, ?> call;

    GatewayExchange(Gateway gateway, GatewayRequest request) {
        this.gateway = gateway;
        this.request = request;
    }

    @Override
    public void body(ByteBuf part) {
        request.body().add(part);
    }

    @Override
    public long bodyBytes() {
        return request.body().heldBytes();
    }

    @Override
    public boolean endsWithInput() {
        return true;
    }

    @Override
    public void answer(Reply reply) {
        call = gateway.handle(request, reply);
    }

    @Override
    public void ready() {
        if (call != null) {
            call.ready();
        }
    }

    @Override
    public void gone() {
        if (call != null) {
            call.cancel();
        }
    }
}
