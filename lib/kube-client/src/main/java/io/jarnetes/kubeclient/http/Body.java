package io.jarnetes.kubeclient.http;

import io.netty.channel.Channel;
import io.netty.handler.codec.http2.Http2StreamChannel;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The body of a response, read while it arrives. The event loop adds parts and one thread reads
 * them. More is taken from the network only when that thread has read all parts.
 */
public final class Body extends InputStream {

    /** A message from the event loop to the reader. */
    private sealed interface Part {}

    private record Bytes(byte[] bytes) implements Part {}

    private record End() implements Part {}

    private record Failure(IOException cause) implements Part {}

    private static final byte[] EMPTY = {};

    private final Channel channel;
    private final LinkedBlockingQueue<Part> parts = new LinkedBlockingQueue<>();
    private byte[] current = EMPTY;
    private int at;
    private @Nullable Part last;
    private @Nullable Duration silenceLimit;

    /** Used only on the event loop. */
    private boolean complete;

    Body(Channel channel) {
        this.channel = channel;
    }

    /** Makes a read fail if nothing arrives for this long. */
    public void limitSilence(Duration limit) {
        silenceLimit = limit;
    }

    void add(byte[] bytes) {
        if (bytes.length > 0) {
            parts.add(new Bytes(bytes));
        }
    }

    void end() {
        complete = true;
        parts.add(new End());
    }

    void fail(IOException cause) {
        parts.add(new Failure(cause));
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, into.length);
        if (length == 0) {
            return 0;
        }
        if (at == current.length && !next()) {
            return -1;
        }
        int number = Math.min(length, current.length - at);
        System.arraycopy(current, at, into, offset, number);
        at += number;
        return number;
    }

    @Override
    public int available() {
        return current.length - at;
    }

    /** Moves on to the next part; returns false at the end. */
    private boolean next() throws IOException {
        // An idle watch should not hold its last event.
        current = EMPTY;
        at = 0;
        Part part = last == null ? take() : last;
        return switch (part) {
            case Bytes bytes -> {
                current = bytes.bytes;
                yield true;
            }
            case End end -> {
                last = end;
                yield false;
            }
            case Failure failure -> {
                last = failure;
                throw new IOException(failure.cause.getMessage(), failure.cause);
            }
        };
    }

    private Part take() throws IOException {
        try {
            Part there = parts.poll();
            if (there != null) {
                return there;
            }
            channel.read();
            Duration limit = silenceLimit;
            if (limit == null) {
                return parts.take();
            }
            Part next = parts.poll(limit.toMillis(), TimeUnit.MILLISECONDS);
            return next != null
                    ? next
                    : new Failure(
                            new IOException(
                                    "the response stalled for " + limit.toMillis() + " ms"));
        } catch (RejectedExecutionException e) {
            // The client is closed, so no more parts will arrive.
            Part there = parts.poll();
            return there == null ? new Failure(new IOException("the client is closed")) : there;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while reading a response body");
        }
    }

    @Override
    public void close() {
        try {
            channel.eventLoop()
                    .execute(() -> {
                        // A connection of HTTP/1.1 may be serving its next request by now.
                        if (!complete || channel instanceof Http2StreamChannel) {
                            channel.close();
                        }
                    });
        } catch (RejectedExecutionException e) {
            // The event loop has ended, and has closed the channel.
        }
    }
}
