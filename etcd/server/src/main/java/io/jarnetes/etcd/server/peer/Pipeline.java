package io.jarnetes.etcd.server.peer;

import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.server.net.PeerDialer;
import io.jarnetes.etcd.server.net.PeerHttpClient;
import io.jarnetes.etcd.server.net.Sockets;
import io.jarnetes.etcd.server.peer.protocol.MessageCodec;
import io.jarnetes.etcd.server.peer.protocol.PeerConfig;
import io.jarnetes.etcd.server.peer.protocol.PeerHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends single messages by POST to a peer that has no open stream to this member: a few at a time,
 * in order.
 *
 * <p>After a failed TLS handshake, messages are dropped for a while, which raft can handle. If one
 * member refuses the other's certificate, the next attempts will fail too. Each would cost both
 * members signatures and a line in the log, many times a second.
 */
final class Pipeline {
    /** Upstream's limit of simultaneous connections; below it, the limit of waiting messages. */
    private static final int MAX_IN_FLIGHT = 4;

    private static final int MAX_QUEUED = 64;

    private static final long FIRST_REST_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LONGEST_REST_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final PeerContext context;
    private final PeerHttpClient client;
    private final long peer;
    private final UrlPicker urls;
    private final PeerStatus status;
    private final ArrayDeque<Message> queue = new ArrayDeque<>();
    private int inFlight;

    /** The length of the last pause, or 0 if TLS has worked since then. */
    private long restNanos;

    private long restsUntilNanos;
    private boolean stopped;

    Pipeline(PeerContext context, long peer, UrlPicker urls, PeerStatus status) {
        this.context = context;
        this.client = new PeerHttpClient(context.dialer());
        this.peer = peer;
        this.urls = urls;
        this.status = status;
    }

    /**
     * Queues a message; returns false if too many are waiting, or during the pause after a failed
     * handshake.
     */
    boolean send(Message message) {
        synchronized (this) {
            if (stopped || queue.size() >= MAX_QUEUED || isResting()) {
                return false;
            }
            queue.addLast(message);
        }
        next();
        return true;
    }

    synchronized void stop() {
        stopped = true;
        queue.clear();
    }

    private boolean isResting() {
        return restNanos > 0 && System.nanoTime() - restsUntilNanos < 0;
    }

    /**
     * Begins a pause. Messages that were in flight at the same time also fail together, so they
     * count as one failure.
     */
    private void rest() {
        if (!isResting()) {
            restNanos = Math.clamp(2 * restNanos, FIRST_REST_NANOS, LONGEST_REST_NANOS);
            restsUntilNanos = System.nanoTime() + restNanos;
        }
        queue.clear();
    }

    private void next() {
        Message message;
        synchronized (this) {
            // A proxy accepts connections for a member that is down, and some stop working after a
            // few that they can't pass on. One is enough to find out that the member is back.
            if (inFlight >= (status.isActive() ? MAX_IN_FLIGHT : 1) || queue.isEmpty()) {
                return;
            }
            inFlight++;
            message = queue.removeFirst();
        }
        post(message);
    }

    private void post(Message message) {
        URI base = urls.pick();
        byte[] body = MessageCodec.toProto(message).toByteArray();
        client.request(
                        "POST",
                        base.resolve(PeerHeaders.RAFT),
                        headers -> postHeaders(headers, context.config(), "application/protobuf"),
                        body,
                        PeerDialer.READ_TIMEOUT_MILLIS)
                .whenComplete((response, failure) -> {
                    synchronized (this) {
                        inFlight--;
                        if (failure == null) {
                            restNanos = 0;
                        } else if (Sockets.isSecure(base)
                                && !(failure instanceof ConnectException)) {
                            rest();
                        }
                    }
                    Throwable why = failure == null ? failureOf(response) : failure;
                    done(base, body.length, why);
                    next();
                });
    }

    static void postHeaders(HttpHeaders headers, PeerConfig config, String contentType) {
        headers.set(HttpHeaderNames.CONTENT_TYPE, contentType);
        PeerHeaders.addTo(headers, config);
    }

    /** The reason why the peer refused a message; null if it accepted it. */
    static @Nullable Throwable failureOf(PeerHttpClient.Response response) {
        return switch (response.status()) {
            case 204 -> null;
            // Upstream also answers 403 if another member has taken over the receiver's URL.
            case 403 ->
                    response.text().contains("mismatch member")
                            ? new IOException(response.text().strip())
                            : new RemovedAnswerException();
            case 412 ->
                    new IOException(new String(response.body(), StandardCharsets.UTF_8).strip());
            default -> new IOException("unexpected http status " + response.status());
        };
    }

    private void done(URI base, int bytes, @Nullable Throwable why) {
        synchronized (this) {
            if (stopped) {
                return;
            }
        }
        if (why == null) {
            status.activate();
            context.metrics().sentBytes(peer, bytes);
            return;
        }
        urls.unreachable(base);
        status.postFailed("write", "pipeline", PeerErrors.text(why));
        context.metrics().sentFailure(peer);
        context.raft().reportUnreachable(peer);
        if (why instanceof RemovedAnswerException) {
            context.raft().removedFromCluster();
        }
    }

    /** The peer answered 403: this member was removed. */
    static final class RemovedAnswerException extends IOException {
        private static final long serialVersionUID = 1;

        RemovedAnswerException() {
            super("the member has been permanently removed from the cluster");
        }
    }
}
