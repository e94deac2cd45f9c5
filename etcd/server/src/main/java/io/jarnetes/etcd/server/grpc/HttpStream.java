package io.jarnetes.etcd.server.grpc;

import io.grpc.Status;
import io.jarnetes.etcd.rpc.Messages;
import io.jarnetes.etcd.rpc.wire.ReceiveWindow;
import io.jarnetes.etcd.rpc.wire.Timeouts;
import io.jarnetes.etcd.server.budget.Share;
import io.jarnetes.etcd.server.exchange.Exchange;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.exchange.HttpService;
import io.jarnetes.etcd.server.exchange.Reply;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.util.concurrent.EventExecutor;
import java.util.HashMap;
import java.util.Map;

/** A request over HTTP/2 that isn't gRPC, such as a health check or a call of the JSON gateway. */
final class HttpStream implements ServerStream, Reply {
    private final GrpcConnection connection;
    private final int stream;
    private final Share share;
    private final Exchange exchange;
    private final boolean withoutBody;
    private final Responses responses;
    private final ReceiveWindow received = new ReceiveWindow(ReceiveWindow.SERVER_BYTES);
    private boolean halfClosed;

    HttpStream(
            GrpcConnection connection,
            int stream,
            HttpRequestHead request,
            HttpService service,
            Share share) {
        this.connection = connection;
        this.stream = stream;
        this.share = share;
        this.exchange = service.open(request, share);
        this.withoutBody = request.method().equals("HEAD");
        this.responses = new Responses(stream, share);
    }

    // Events of the connection, on the event loop

    @Override
    public Responses responses() {
        return responses;
    }

    @Override
    public void data(ByteBuf data, int counted, boolean last) {
        if (halfClosed) {
            connection.reset(stream, Http2Error.STREAM_CLOSED);
            return;
        }
        halfClosed = last;
        exchange.body(data);
        if (last) {
            exchange.answer(this);
        } else {
            received.add(counted);
            connection.widenWindow(stream, received);
        }
    }

    @Override
    public void resume() {
        if (responses.resumes()) {
            exchange.ready();
        }
    }

    @Override
    public void completed() {
        connection.ended(stream, halfClosed);
        share.close();
    }

    @Override
    public void cancel() {
        responses.discard();
        exchange.gone();
        share.close();
    }

    @Override
    public long nanosLeft(long now) {
        return Timeouts.NEVER;
    }

    @Override
    public void expired() {
        connection.reset(stream, Http2Error.CANCEL);
    }

    // The response, on any thread

    @Override
    public EventExecutor loop() {
        return connection.channel().eventLoop();
    }

    @Override
    public Share share() {
        return share;
    }

    @Override
    public void whole(int status, Map<String, String> headers, byte[] json) {
        Map<String, String> all = new HashMap<>(headers);
        all.put("Content-Length", Integer.toString(json.length));
        begin(status, all);
        line(json);
        end();
    }

    @Override
    public void begin(int status, Map<String, String> headers) {
        sendIf(responses.addHttpHeaders(status, headers));
    }

    @Override
    public void line(byte[] json) {
        if (!withoutBody && !share.isClosed()) {
            sendIf(responses.add(Messages.pieces(json, connection.channel().alloc())));
        }
    }

    @Override
    public void end() {
        sendIf(responses.close(Status.OK));
    }

    @Override
    public boolean isReady() {
        return responses.isReady();
    }

    private void sendIf(boolean due) {
        if (due) {
            connection.outbox().add(this);
        }
    }
}
