package io.jarnetes.apiserver.server.http;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.http.memory.Holder;
import io.jarnetes.apiserver.server.http.memory.Reservations;
import io.jarnetes.apiserver.server.http.memory.ServerMemory;
import io.jarnetes.net.server.ClientConnection;
import io.jarnetes.net.server.ResponseClosedException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * The body of a request. A small one is collected as it arrives. The client of a larger one has to
 * wait until the request is authorized and has reserved memory.
 *
 * <p>Threads: the event loop collects; the request's thread calls {@link #read}.
 */
final class RequestBody {

    /** Upstream's limit. */
    static final int MAX_BYTES = 3 * 1024 * 1024;

    /** As in Go's server, a larger body that nobody wants ends its connection. */
    private static final int MAX_SKIPPED_BYTES = 256 * 1024;

    private static final byte[] NONE = new byte[0];

    private final Channel channel;
    private final ClientConnection connection;
    private final Inflow inflow;

    /** By the headers; -1 if they don't say. */
    private final long length;

    private final boolean expectsContinue;

    /** Done when the body is complete, or has turned out not to be small. */
    private final CompletableFuture<Void> begun = new CompletableFuture<>();

    private final CompletableFuture<byte[]> whole = new CompletableFuture<>();
    private volatile boolean complete;
    private volatile boolean awaited;
    private volatile long progressAt;

    // Used only on the event loop.
    private byte[] bytes = NONE;
    private long received;
    private long charged;
    private boolean paused;
    private boolean reserved;

    RequestBody(Channel channel, ClientConnection connection, Inflow inflow, HttpRequest head) {
        this.channel = channel;
        this.connection = connection;
        this.inflow = inflow;
        this.length =
                HttpUtil.isTransferEncodingChunked(head) ? -1 : HttpUtil.getContentLength(head, 0L);
        this.expectsContinue = length != 0 && HttpUtil.is100ContinueExpected(head);
    }

    /**
     * Waits for the whole body.
     *
     * @throws ApiException 413, 429
     * @throws ResponseClosedException if the client leaves, or the request times out
     */
    byte[] read(Reservations memory, Holder holder) {
        if (length == 0) {
            return NONE;
        }
        if (length > MAX_BYTES) {
            throw tooLarge();
        }
        if (expectsContinue) {
            channel.writeAndFlush(
                    new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
        await(begun);
        if (!whole.isDone()) {
            memory.reserve(holder, capacity());
            channel.eventLoop()
                    .execute(() -> {
                        reserved = true;
                        resume();
                    });
        }
        return await(whole);
    }

    private long capacity() {
        return length < 0 ? MAX_BYTES : length;
    }

    private <T> T await(CompletableFuture<T> step) {
        progressAt = System.nanoTime();
        awaited = true;
        try {
            return step.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ResponseClosedException("interrupted while waiting for the body");
        } finally {
            awaited = false;
        }
    }

    private static ApiException tooLarge() {
        return ApiException.requestEntityTooLarge("limit is " + MAX_BYTES);
    }

    void add(ByteBuf part, boolean last) {
        long before = received;
        received += part.readableBytes();
        complete = last;
        if (whole.isDone()) {
            return;
        }
        if (received > MAX_BYTES) {
            whole.completeExceptionally(tooLarge());
            discard();
            return;
        }
        // A client that sends a byte now and then makes no progress.
        if (received / ServerMemory.SMALL_BYTES > before / ServerMemory.SMALL_BYTES) {
            progressAt = System.nanoTime();
        }
        append(part, (int) before);
        if (last) {
            whole.complete(bytes.length == received ? bytes : Arrays.copyOf(bytes, (int) received));
            begun.complete(null);
        } else if (received > ServerMemory.SMALL_BYTES && !begun.isDone()) {
            paused = true;
            inflow.pause();
            begun.complete(null);
        }
    }

    private void append(ByteBuf part, int at) {
        if (received > bytes.length) {
            long wanted = reserved && length > 0 ? length : bytes.length * 3L / 2;
            bytes = Arrays.copyOf(bytes, (int) Math.max(received, Math.min(wanted, capacity())));
        }
        part.readBytes(bytes, at, part.readableBytes());
        if (!reserved) {
            chargeFor(bytes.length);
        }
    }

    private void chargeFor(long size) {
        long more = size - charged;
        charged = size;
        connection.charge(more);
    }

    private void resume() {
        if (paused && !complete) {
            paused = false;
            inflow.resume();
        }
    }

    /** Lets {@link #read} fail, unless the body is there. May be called from any thread. */
    void cancel() {
        if (!whole.isDone()) {
            whole.completeExceptionally(new ResponseClosedException("the body didn't arrive"));
        }
        begun.complete(null);
    }

    /** Frees the memory, and throws the rest away: many clients read only after they have sent. */
    void discard() {
        cancel();
        bytes = NONE;
        chargeFor(0);
        resume();
    }

    boolean complete() {
        return complete;
    }

    long received() {
        return received;
    }

    /** Whether a connection of HTTP/1.1 can be used again if the response is sent now. */
    boolean allowsKeepAlive() {
        return complete || (length >= 0 && length <= MAX_SKIPPED_BYTES && !expectsContinue);
    }

    long stalledNanos() {
        return awaited && !whole.isDone() ? System.nanoTime() - progressAt : 0;
    }
}
