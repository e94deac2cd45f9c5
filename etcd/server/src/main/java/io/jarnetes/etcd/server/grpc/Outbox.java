package io.jarnetes.etcd.server.grpc;

import io.jarnetes.etcd.rpc.Frames;
import io.jarnetes.etcd.rpc.wire.SendWindow;
import io.netty.channel.Channel;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Sends the responses of a connection's calls. It runs as a task of the event loop, so everything
 * that was answered before its turn goes out in one write. Calls with much data take turns, a frame
 * each.
 */
final class Outbox {
    private final Channel channel;
    private final Frames frames;
    private final ResponseHeaders headers;
    private final SendWindow window;
    private final Pings pings;
    private final Runnable task = this::send;
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /** Calls with news. They get a turn even if the window is shut, because trailers need none. */
    private final Queue<ServerStream> news = new ConcurrentLinkedQueue<>();

    /** Calls with more data; only used on the event loop. */
    private final Queue<ServerStream> unfinished = new ArrayDeque<>();

    Outbox(
            Channel channel,
            Frames frames,
            ResponseHeaders headers,
            SendWindow window,
            Pings pings) {
        this.channel = channel;
        this.frames = frames;
        this.headers = headers;
        this.window = window;
        this.pings = pings;
    }

    /** May be called on any thread. */
    void add(ServerStream call) {
        news.add(call);
        sendSoon();
    }

    /** The client has made room for more of a call's data. */
    void widenWindow(ServerStream call, int bytes) {
        if (call.responses().widenWindow(bytes)) {
            add(call);
        }
    }

    /** Forgets a call that was cancelled. */
    void remove(ServerStream call) {
        unfinished.remove(call);
    }

    /** To be called when frames were written, or the window may have opened; on any thread. */
    void sendSoon() {
        if (scheduled.compareAndSet(false, true)) {
            try {
                channel.eventLoop().execute(task);
            } catch (RejectedExecutionException e) {
                // The loop has ended, and has closed the connection.
                news.clear();
            }
        }
    }

    private void send() {
        scheduled.set(false);
        try {
            for (ServerStream call = next(); call != null; call = next()) {
                pings.responded();
                switch (call.responses().write(frames, headers, window)) {
                    case ENDED -> call.completed();
                    case DATA -> {
                        unfinished.add(call);
                        call.resume();
                    }
                    case NOTHING -> call.resume();
                }
            }
            frames.flush();
        } catch (RuntimeException | Error e) {
            // A frame may be half written, so the connection is of no more use.
            channel.close();
            throw e;
        }
    }

    private @Nullable ServerStream next() {
        ServerStream call = news.poll();
        return call == null && window.isOpen() ? unfinished.poll() : call;
    }
}
