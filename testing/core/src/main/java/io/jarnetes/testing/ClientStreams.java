package io.jarnetes.testing;

import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.dsl.LogWatch;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.WebSocket;
import java.io.InputStream;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A client's informers, watches, followed logs and WebSockets, which can end while it stays usable.
 */
final class ClientStreams {

    private static final int NORMAL_CLOSURE = 1000;

    private final Set<AutoCloseable> informers = ConcurrentHashMap.newKeySet();

    /** Weak, because Fabric8 doesn't say when these end. Their connections keep them alive. */
    private final Set<Object> streams = Collections.newSetFromMap(new WeakHashMap<>());

    Set<AutoCloseable> informers() {
        return informers;
    }

    /**
     * Notes a request.
     *
     * @param receiver the listener for its answer, or the class of the answer's body
     */
    void opened(Object receiver, CompletableFuture<?> answer) {
        if (receiver instanceof Class && !receiver.equals(InputStream.class)) {
            return;
        }
        // A watch would reconnect if only its connection ended, and only its listener refers to it.
        for (Class<?> type : List.of(Watch.class, LogWatch.class)) {
            Object watch = Fields.ofType(receiver, type);
            if (watch != null) {
                add(watch);
                return;
            }
        }
        var unused =
                answer.thenAccept(result ->
                        add(result instanceof HttpResponse<?> response ? response.body() : result));
    }

    private synchronized void add(Object stream) {
        streams.add(stream);
    }

    private synchronized List<Object> all() {
        return streams.stream().toList();
    }

    /** Whether a watch is open, which may be an informer's. */
    boolean isWatching() {
        return all().stream()
                .anyMatch(stream ->
                        stream instanceof Watch
                                && Fields.named(stream, "forceClosed")
                                        instanceof AtomicBoolean closed
                                && !closed.get());
    }

    void end() {
        informers.forEach(ClientStreams::close);
        all().forEach(ClientStreams::close);
    }

    private static void close(Object stream) {
        if (stream instanceof AutoCloseable closeable) {
            try {
                closeable.close();
            } catch (Exception e) {
                throw new JarnetesException("an informer or stream can't be stopped: " + e, e);
            }
        } else if (stream instanceof WebSocket socket) {
            socket.sendClose(NORMAL_CLOSURE, null);
        } else if (stream instanceof AsyncBody body && !body.done().isDone()) {
            body.cancel();
        }
    }
}
