package io.jarnetes.apiserver.server.http;

import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.http.memory.Holder;
import io.jarnetes.apiserver.server.http.memory.Outbox;
import io.jarnetes.apiserver.server.http.memory.ServerMemory;
import io.jarnetes.net.server.ResponseClosedException;
import io.jarnetes.net.server.Tunnel;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.DefaultHttp2GoAwayFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2StreamChannel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One request and its response, over any protocol. The request never changes. The request's virtual
 * thread writes the response, and an event loop closes it when the client disconnects. After a
 * time-out, {@link Deadlines} sends the response, unless the other thread has begun one.
 */
final class ServerExchange implements ApiResponse, Holder {

    private final long arrivedNanos = System.nanoTime();
    private final Channel channel;
    private final ConnectionInfo connection;
    private final HttpRequest head;
    private final RequestBody body;
    private final ServerMemory memory;
    private final Outbox outbox;
    private final ResponseWriter answer;

    private static final byte[] TIMED_OUT =
            ("{\"metadata\":{},\"status\":\"Failure\",\"message\":\"Timeout: request did not"
                            + " complete within the allotted"
                            + " timeout\",\"reason\":\"Timeout\",\"details\":{},\"code\":504}\n")
                    .getBytes(StandardCharsets.UTF_8);

    private final Map<String, String> presets = new ConcurrentHashMap<>();
    private final List<Map.Entry<String, String>> added = new ArrayList<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile boolean longRunning;
    private final AtomicBoolean started = new AtomicBoolean();
    private volatile boolean timedOut;
    private volatile boolean takenOver;
    private volatile boolean ended;
    private volatile int status;
    private boolean routed;
    private @Nullable AuditTrail trail;
    private @Nullable Runnable onStart;
    private @Nullable ApiStatus refusal;
    private @Nullable ByteArrayOutputStream kept;
    private String contentType = "";
    private AnswerWriter writer;

    /**
     * @param whenDone called once, on the event loop, when the whole response has left
     */
    ServerExchange(
            Channel channel,
            ConnectionInfo connection,
            HttpRequest head,
            RequestBody body,
            ServerMemory memory,
            Runnable whenDone) {
        this.channel = channel;
        this.connection = connection;
        this.head = head;
        this.body = body;
        this.memory = memory;
        this.outbox = new Outbox(channel, memory.backlog(), this);
        this.answer = new ResponseWriter(this, outbox, whenDone);
        this.writer = answer;
    }

    /** Turns the bytes of a response into messages of a protocol. */
    interface AnswerWriter {

        void write(byte[] bytes);

        /** Sends what was written so far. */
        void flush();

        void end();
    }

    ConnectionInfo connection() {
        return connection;
    }

    Channel channel() {
        return channel;
    }

    HttpRequest head() {
        return head;
    }

    String method() {
        return head.method().name();
    }

    String uri() {
        return head.uri();
    }

    HttpHeaders headers() {
        return head.headers();
    }

    RequestBody body() {
        return body;
    }

    /** See {@link RequestBody#read}. */
    byte[] readBody() {
        return body.read(memory.bodies(), this);
    }

    @Override
    public void reserve(long bytes) {
        if (bytes > ServerMemory.SMALL_BYTES) {
            memory.responses().reserve(this, bytes);
        }
    }

    void releaseMemory() {
        memory.bodies().release(this);
        memory.responses().release(this);
    }

    @Override
    public long stalledNanos() {
        return Math.max(body.stalledNanos(), outbox.stalledNanos());
    }

    boolean endsConnection() {
        return answer.endsConnection();
    }

    int status() {
        return status;
    }

    boolean started() {
        return started.get();
    }

    /** Marks a watch or another request that may last as long as the client wants. */
    void markLongRunning() {
        longRunning = true;
    }

    boolean longRunning() {
        return longRunning;
    }

    /** Runs {@code action} when the response begins. */
    void onStart(Runnable action) {
        onStart = action;
    }

    /**
     * Sets a header for the response that is started later; the response's own headers replace it.
     */
    void preset(String name, String value) {
        presets.put(name, value);
    }

    @Override
    public void addHeader(String name, String value) {
        added.add(Map.entry(name, value));
    }

    @Override
    public void markRouted() {
        routed = true;
    }

    boolean routed() {
        return routed;
    }

    @Override
    public void annotate(String key, String value) {
        if (trail != null) {
            trail.annotate(key, value);
        }
    }

    @Override
    public void start(int code, List<Map.Entry<String, String>> headers) {
        if (!started.compareAndSet(false, true)) {
            if (timedOut || takenOver) {
                throw new ResponseClosedException("the request has been answered already");
            }
            throw new IllegalStateException("the response was already started");
        }
        status = code;
        if (onStart != null) {
            onStart.run();
        }
        contentType = contentType(headers);
        if (trail != null && longRunning) {
            trail.started();
        }
        if (code == 200 && longRunning && WebSockets.isUpgrade(head)) {
            writer = WebSockets.accept(this, outbox, contentType, headers);
            return;
        }
        answer.begin(code, Stream.concat(added.stream(), headers.stream()), presets);
    }

    @Override
    public void tunnel(List<Map.Entry<String, String>> headers, InputStream in, OutputStream out)
            throws IOException {
        if (channel instanceof Http2StreamChannel) {
            throw new UnsupportedOperationException("HTTP/2 can't switch protocols");
        }
        if (!started.compareAndSet(false, true)) {
            throw new ResponseClosedException("the request took too long");
        }
        status = HttpResponseStatus.SWITCHING_PROTOCOLS.code();
        ended = true;
        if (trail != null && longRunning) {
            trail.started();
        }
        onClose(channel::close);
        Tunnel.run(channel, headers, in, out);
    }

    private static String contentType(List<Map.Entry<String, String>> headers) {
        for (Map.Entry<String, String> header : headers) {
            if (header.getKey().equalsIgnoreCase("content-type")) {
                return header.getValue();
            }
        }
        return "application/json";
    }

    @Override
    public void write(byte[] bytes) {
        if (kept != null) {
            kept.writeBytes(bytes);
        }
        writer.write(bytes);
    }

    @Override
    public void flush() {
        writer.flush();
    }

    @Override
    public void end() {
        if (!ended) {
            ended = true;
            writer.end();
        }
    }

    /**
     * Ends a response that broke off in the middle, in such a way that the client can't take it for
     * complete.
     */
    void abort() {
        if (!ended) {
            ended = true;
            channel.close();
        }
    }

    boolean ended() {
        return ended;
    }

    /** The ID of the request in logs. */
    String auditId() {
        return presets.getOrDefault("Audit-Id", "");
    }

    /** Records this request; null if it isn't recorded. */
    @Nullable AuditTrail trail() {
        return trail;
    }

    void trail(@Nullable AuditTrail recorder) {
        trail = recorder;
    }

    /** The error that was sent as the response; null for other responses. */
    @Nullable ApiStatus refusal() {
        return refusal;
    }

    void refusal(ApiStatus status) {
        refusal = status;
    }

    /** Keeps a copy of everything that is written from now on, except for long-running requests. */
    void keepBody() {
        kept = longRunning ? null : new ByteArrayOutputStream();
    }

    @Override
    public boolean keepsBody() {
        return kept != null;
    }

    /** The copy of the body; empty if none was kept. */
    byte[] keptBody() {
        return kept == null ? new byte[0] : kept.toByteArray();
    }

    /** The Content-Type of the response; empty before it has begun. */
    String contentType() {
        return contentType;
    }

    boolean timedOut() {
        return timedOut;
    }

    /**
     * Asks an HTTP/2 client to finish its requests on this connection, and to open another one for
     * new requests.
     */
    void askToReconnect() {
        if (channel instanceof Http2StreamChannel stream) {
            stream.parent().writeAndFlush(new DefaultHttp2GoAwayFrame(Http2Error.NO_ERROR));
        }
    }

    /**
     * The request has timed out: sends upstream's response, or breaks off one that has begun. Later
     * writes by the request's own thread fail.
     */
    void timeOut() {
        timedOut = true;
        if (started.compareAndSet(false, true)) {
            ended = true;
            status = HttpResponseStatus.GATEWAY_TIMEOUT.code();
            answer.begin(
                    status,
                    Stream.of(
                            Map.entry("Content-Type", "text/plain; charset=utf-8"),
                            Map.entry("Content-Length", String.valueOf(TIMED_OUT.length))),
                    presets);
            answer.endWith(TIMED_OUT);
        } else {
            abort();
        }
        stop();
    }

    /** Stops the request. Returns whether the caller may send a response, as none has begun. */
    boolean takeOver() {
        takenOver = true;
        boolean first = started.compareAndSet(false, true);
        if (first) {
            ended = true;
            status = HttpResponseStatus.BAD_REQUEST.code();
        }
        stop();
        return first;
    }

    @Override
    public void cancel() {
        if (!closed()) {
            // First, so that a watch which stops can't end its response as if it were complete.
            channel.close();
            stop();
        }
    }

    @Override
    public boolean closed() {
        return closed.isDone();
    }

    @Override
    public void onClose(Runnable action) {
        closed.thenRun(action);
    }

    /** Wakes the request's thread if it waits, and lets its next write fail. */
    void stop() {
        closed.complete(null);
        outbox.wake();
        body.cancel();
    }

    long arrivedNanos() {
        return arrivedNanos;
    }
}
