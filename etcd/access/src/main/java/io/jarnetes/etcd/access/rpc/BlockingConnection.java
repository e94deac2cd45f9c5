package io.jarnetes.etcd.access.rpc;

import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.rpc.wire.FrameWriter;
import io.jarnetes.etcd.rpc.wire.Http2;
import io.jarnetes.etcd.rpc.wire.ReceiveWindow;
import io.jarnetes.etcd.rpc.wire.Refusal;
import io.jarnetes.etcd.rpc.wire.RequestEncoder;
import io.jarnetes.etcd.rpc.wire.ResponseStatus;
import io.jarnetes.etcd.rpc.wire.SendWindow;
import io.jarnetes.etcd.rpc.wire.Silence;
import io.jarnetes.etcd.rpc.wire.Timeouts;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/2 connection that carries gRPC calls.
 *
 * <p>{@code this} guards all state, and waiting threads are notified through it. {@code out} guards
 * writing. If both locks are needed, {@code out} is taken first.
 */
public final class BlockingConnection implements AutoCloseable {

    private final Wire wire;
    private final FrameWriter out = new SocketFrames();
    private final RequestEncoder encoder;
    private final DataInputStream in;
    private final Silence silence;
    private final Map<Integer, BlockingCall> calls = new HashMap<>();
    private final HeaderDecoder decoder = new HeaderDecoder();

    private final SendWindow window = new SendWindow(() -> true);
    private final ReceiveWindow received = new ReceiveWindow(ReceiveWindow.CLIENT_BYTES);
    private int nextStream = 1;
    private long maxCalls = Long.MAX_VALUE;

    /**
     * Streams that count against {@code maxCalls} while their first or last frame is being written.
     */
    private int writing;

    private boolean goingAway;
    private boolean greeted;
    private @Nullable RpcException failure;
    private @Nullable IOException cause;

    /**
     * Sends the HTTP/2 preface and waits for the server's settings. Until they arrive, the server
     * may still refuse the connection.
     *
     * @param quiet after how much silence to ping the server while calls are waiting
     * @param patience how long to wait for the ping's answer
     * @param deadline for the server's settings
     * @throws IOException if the server closes the connection, or sends nothing until the deadline
     */
    public BlockingConnection(Wire wire, Duration quiet, Duration patience, Deadline deadline)
            throws IOException {
        this.wire = wire;
        this.encoder = new RequestEncoder(wire.secure(), wire.authority());
        this.in =
                new DataInputStream(
                        new BufferedInputStream(wire.in(), 2 * Http2.MAX_PAYLOAD_BYTES));
        this.silence = new Silence(quiet, patience, System.nanoTime());
        tell(FrameWriter::clientGreeting);
        Thread.ofPlatform().daemon().name("etcdctl-reader").start(this::read);
        awaitGreeting(deadline);
    }

    private synchronized void awaitGreeting(Deadline deadline) throws IOException {
        while (!greeted) {
            if (cause != null) {
                throw cause;
            }
            try {
                await(deadline);
            } catch (RpcException e) {
                close();
                throw new IOException(e.description(), e);
            }
        }
    }

    /** Whether new calls can be started. */
    public synchronized boolean isOpen() {
        return failure == null && !goingAway;
    }

    /** The addresses of both ends, as grpc-go prints them. */
    public String peer() {
        return wire.peer();
    }

    /**
     * Starts a call. Its headers are sent together with the first message or the end of the
     * request.
     *
     * @param path {@code /service/Method}
     */
    public BlockingCall start(String path, Map<String, String> metadata, Deadline deadline) {
        awaitRoom(deadline);
        synchronized (out) {
            BlockingCall call;
            synchronized (this) {
                writing--;
                if (!isOpen()) {
                    throw RpcException.unseen(
                            new Refusal(Code.UNAVAILABLE, "transport is closing"));
                }
                call = new BlockingCall(this, nextStream, deadline);
                calls.put(nextStream, call);
                nextStream += 2;
            }
            Map<String, String> headers = new HashMap<>(metadata);
            headers.put("user-agent", "jarnetes-etcdctl");
            out.headers(call.stream(), encoder.encode(path, headers, deadline.leftNanos()), false);
            return call;
        }
    }

    private synchronized void awaitRoom(Deadline deadline) {
        while (isOpen() && calls.size() + writing >= maxCalls) {
            await(deadline);
        }
        writing++;
    }

    /**
     * Sends DATA frames as far as the server's windows allow. If the call ends meanwhile, the
     * caller gets the reason when it receives.
     */
    void send(BlockingCall call, byte[] bytes, boolean last) {
        for (int from = 0; from < bytes.length; ) {
            int length = reserve(call, bytes.length - from);
            if (length == 0) {
                return;
            }
            synchronized (out) {
                out.data(call.stream(), length, last && from + length == bytes.length);
                out.payload(bytes, from, length);
                out.flush();
            }
            from += length;
        }
    }

    /** Waits for room for a frame, and returns its length; 0 if the call has ended. */
    private synchronized int reserve(BlockingCall call, int wanted) {
        while (!call.hasEnded()) {
            int length = window.take(Math.min(wanted, window.initial() + call.credit));
            if (length > 0) {
                call.credit -= length;
                return length;
            }
            await(call.deadline());
        }
        return 0;
    }

    /**
     * Waits for a change of the connection, whose lock the caller must hold. Pings a silent server.
     */
    void await(Deadline deadline) {
        if (deadline.passed()) {
            throw new RpcException(Timeouts.exceeded());
        }
        long now = System.nanoTime();
        Silence.Due due = silence.check(now);
        if (due == Silence.Due.CLOSE) {
            fail(
                    new RpcException(
                            Code.UNAVAILABLE,
                            "keepalive ping failed to receive ACK within timeout"));
            return;
        }
        if (due == Silence.Due.PING) {
            Thread.ofPlatform().daemon().start(() -> tell(frames -> frames.ping(0, false)));
        }
        long left = Math.min(silence.nanosUntilDue(now), deadline.leftNanos());
        try (var _ = deadline.waiting()) {
            TimeUnit.NANOSECONDS.timedWait(this, left + 1_000_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RpcException(Code.CANCELED, "context canceled");
        }
    }

    private void read() {
        try {

            while (true) {
                Frame frame = Frame.read(in);
                synchronized (this) {
                    silence.heard(System.nanoTime());
                }
                take(frame);
            }
        } catch (IOException e) {
            broken(e);
        } catch (RuntimeException | Error e) {
            // Without this thread, calls that have no deadline would wait forever.
            broken(new IOException(e.toString(), e));
        }
    }

    /** Reads the rest of a header block. Its first frame says whether the call ends. */
    private void headers(Frame first) throws IOException {
        Map<String, String> fields = decoder.decode(first.headerBlock(in));
        synchronized (this) {
            BlockingCall call = calls.get(first.stream());
            if (call != null && !call.hasEnded()) {
                call.headers(fields, first.has(Http2.END_STREAM));
                forgetIfLast(first);
                notifyAll();
            }
        }
    }

    /** A call that only our side has ended is kept, so that closing it resets its stream. */
    private void forgetIfLast(Frame frame) {
        if (frame.has(Http2.END_STREAM)) {
            calls.remove(frame.stream());
        }
    }

    private void take(Frame frame) throws IOException {
        switch (frame.type()) {
            case Http2.HEADERS -> headers(frame);
            case Http2.CONTINUATION ->
                    throw new IOException("http2: a header block has no beginning");
            case Http2.DATA -> data(frame);
            case Http2.SETTINGS -> settings(frame);
            case Http2.PING -> {
                if (!frame.has(Http2.ACK)) {
                    long data =
                            (long) frame.number(0) << Integer.SIZE
                                    | Integer.toUnsignedLong(frame.number(Integer.BYTES));
                    tell(frames -> frames.ping(data, true));
                }
            }
            case Http2.WINDOW_UPDATE ->
                    moreRoom(frame.stream(), frame.number(0) & Integer.MAX_VALUE);
            case Http2.RESET -> reset(frame.stream(), Integer.toUnsignedLong(frame.number(0)));
            case Http2.GO_AWAY -> goAway(frame.number(0) & Integer.MAX_VALUE);
            default -> {
                // Priorities and unknown frame types must be ignored (RFC 9113, 4.1).
            }
        }
    }

    private void data(Frame frame) throws IOException {
        int grant;
        int callGrant = 0;
        synchronized (this) {
            received.add(frame.payload().length);
            grant = received.grant();
            BlockingCall call = calls.get(frame.stream());
            if (call != null && !call.hasEnded()) {
                callGrant =
                        call.data(
                                frame.content(),
                                frame.payload().length,
                                frame.has(Http2.END_STREAM));
                forgetIfLast(frame);
                notifyAll();
            }
        }
        widenWindow(0, grant);
        widenWindow(frame.stream(), callGrant);
    }

    /** Lets the server send more; stream 0 is the connection. */
    void widenWindow(int stream, int grant) {
        if (grant > 0) {
            tell(frames -> frames.windowUpdate(stream, grant));
        }
    }

    private void settings(Frame frame) throws IOException {
        if (frame.has(Http2.ACK)) {
            return;
        }
        Map<Integer, Long> settings = frame.settings();
        Long tableSize = settings.get(Http2.HEADER_TABLE_SIZE);
        tell(frames -> {
            if (tableSize != null) {
                encoder.tableSize(tableSize);
            }
            frames.settingsAck();
        });
        limits(settings);
    }

    private synchronized void limits(Map<Integer, Long> settings) throws IOException {
        long bytes = settings.getOrDefault(Http2.INITIAL_WINDOW_SIZE, (long) window.initial());
        if (bytes > Integer.MAX_VALUE) {
            throw new IOException("http2: a window is too large");
        }
        window.setInitial((int) bytes);
        maxCalls = settings.getOrDefault(Http2.MAX_CONCURRENT_STREAMS, maxCalls);
        greeted = true;
        notifyAll();
    }

    private synchronized void moreRoom(int stream, int bytes) {
        if (stream == 0) {
            window.widen(bytes);
        } else {
            BlockingCall call = calls.get(stream);
            if (call != null) {
                call.credit += bytes;
            }
        }
        notifyAll();
    }

    private synchronized void reset(int stream, long error) {
        BlockingCall call = calls.remove(stream);
        if (call != null) {
            Refusal why = ResponseStatus.reset(error, call.deadline().passed());
            call.end(
                    error == Http2.REFUSED_STREAM
                            ? RpcException.unseen(why)
                            : new RpcException(why));
            notifyAll();
        }
    }

    private synchronized void goAway(int last) {
        goingAway = true;
        calls.values()
                .removeIf(call -> {
                    if (call.stream() <= last) {
                        return false;
                    }
                    call.end(RpcException.unseen(ResponseStatus.draining()));
                    return true;
                });
        notifyAll();
    }

    /** Sends control frames. */
    private void tell(Consumer<FrameWriter> frames) {
        synchronized (out) {
            frames.accept(out);
            out.flush();
        }
    }

    /** A failed write ends all calls, whose callers get the reason when they receive. */
    private final class SocketFrames extends FrameWriter {
        @Override
        protected void write(byte[] frames, int length) {
            try {
                wire.out().write(frames, 0, length);
                wire.out().flush();
            } catch (IOException e) {
                broken(e);
            }
        }
    }

    /** Cancels a call whose result isn't needed any more, and wakes whoever waits for it. */
    void cancel(BlockingCall call) {
        synchronized (this) {
            if (calls.remove(call.stream()) == null) {
                return;
            }
            call.end(new RpcException(Code.CANCELED, "context canceled"));
            writing++;
        }
        tell(frames -> frames.reset(call.stream(), Http2.CANCEL));
        synchronized (this) {
            writing--;
            notifyAll();
        }
    }

    private void broken(IOException e) {
        synchronized (this) {
            cause = cause == null ? e : cause;
        }
        String why = e instanceof java.io.EOFException ? "EOF" : String.valueOf(e.getMessage());
        fail(new RpcException(Code.UNAVAILABLE, "error reading from server: " + why));
    }

    private void fail(RpcException why) {
        synchronized (this) {
            RpcException first = failure == null ? why : failure;
            failure = first;
            calls.values().forEach(call -> call.end(first));
            calls.clear();
            notifyAll();
        }
        close();
    }

    @Override
    public void close() {
        synchronized (this) {
            goingAway = true;
        }
        try {
            wire.socket().close();
        } catch (IOException e) {
            // The connection isn't used any more, so a failure doesn't matter.
        }
    }
}
