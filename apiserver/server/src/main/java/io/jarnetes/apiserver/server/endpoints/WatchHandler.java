package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.server.endpoints.encoding.Encoder;
import io.jarnetes.apiserver.server.endpoints.encoding.WatchFrames;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.storage.ObjectWatch;
import io.jarnetes.apiserver.server.storage.WatchEvent;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.apiserver.server.trace.RequestListener;
import io.jarnetes.base.log.Log;
import io.jarnetes.net.server.ResponseClosedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs a watch on the request's virtual thread: waits for events, frames them, writes them in
 * bursts. The encoding of an object is made once and shared by all watchers.
 */
public final class WatchHandler {

    private static final Duration FOREVER = Duration.ofDays(3650);
    private static final Duration SLICE = Duration.ofSeconds(30);

    /**
     * A watch sends a last bookmark this long before its end; shorter watches send none, as
     * upstream's.
     */
    private static final long LAST_BOOKMARK_NANOS = Duration.ofSeconds(2).toNanos();

    private final RandomGenerator random;
    private final Duration minTimeout;
    private final Log log;

    /**
     * @param minTimeout the shortest time that a watch lasts whose client sets no time-out; it ends
     *     at random before twice that time. 0 for no end
     */
    public WatchHandler(RandomGenerator random, Duration minTimeout, Log log) {
        this.log = log;
        this.random = random;
        this.minTimeout = minTimeout;
    }

    void run(
            Store store,
            RequestContext context,
            ListOptions options,
            Encoder encoder,
            WatchWriter out)
            throws InterruptedException {
        WatchFrames frames = WatchFrames.of(encoder);
        try (ObjectWatch stream = open(store, context, options)) {
            start(out, encoder);
            out.response().onClose(stream::close);
            try {
                follow(stream, frames, out, deadline(options));
            } catch (ApiException e) {
                // A conversion has failed. Without the error, the client would resume at the same
                // event for ever, even after the object is gone.
                out.write(frames.error(e.status().toTree()));
            }
        } catch (WatchRefused refused) {
            start(out, encoder);
            out.write(frames.error(refused.status.toTree()));
        } catch (ResponseClosedException e) {
            return;
        }
        out.end();
    }

    /** Upstream reports a resourceVersion that is too old by an event, not by the HTTP status. */
    private static final class WatchRefused extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final transient ApiStatus status;

        WatchRefused(ApiStatus status) {
            super(status.message(), null, false, false);
            this.status = status;
        }
    }

    private static ObjectWatch open(Store store, RequestContext context, ListOptions options) {
        try {
            return store.watch(context, options);
        } catch (ApiException e) {
            if (e.is("Expired")) {
                throw new WatchRefused(e.status());
            }
            throw e;
        }
    }

    private static void start(WatchWriter out, Encoder encoder) {
        boolean json = encoder.accepted().mediaType() == MediaType.JSON;
        String type = encoder.contentType() + (json ? "" : ";stream=watch");
        out.start(type);
    }

    private long deadline(ListOptions options) {
        Duration timeout = options.timeout();
        if (timeout != null && !timeout.isZero()) {
            return System.nanoTime() + timeout.toNanos();
        }
        return minTimeout.isZero()
                ? System.nanoTime() + FOREVER.toNanos()
                : System.nanoTime() + minTimeout.toNanos() + random.nextLong(minTimeout.toNanos());
    }

    private void follow(ObjectWatch stream, WatchFrames frames, WatchWriter out, long deadline)
            throws InterruptedException {
        long marksAt = deadline - LAST_BOOKMARK_NANOS;
        boolean marked = marksAt - System.nanoTime() <= 0;
        while (true) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                return;
            }
            if (!marked && left <= LAST_BOOKMARK_NANOS) {
                List<WatchEvent> bookmark = stream.lastBookmark();
                write(bookmark, frames, out);
                marked = !bookmark.isEmpty();
            }
            long wait = marked || left <= LAST_BOOKMARK_NANOS ? left : left - LAST_BOOKMARK_NANOS;
            List<WatchEvent> burst =
                    stream.next(wait < SLICE.toNanos() ? Duration.ofNanos(wait) : SLICE);
            write(burst, frames, out);
            if (burst.isEmpty() && (stream.ended() || out.response().closed())) {
                return;
            }
        }
    }

    private void write(List<WatchEvent> burst, WatchFrames frames, WatchWriter out) {
        for (WatchEvent event : burst) {
            switch (event) {
                case WatchEvent.Change change ->
                        encode(change, frames)
                                .ifPresent(frame -> {
                                    RequestListener.current().notified(change.object().revision());
                                    out.write(frame);
                                });
                case WatchEvent.Bookmark mark ->
                        out.write(frames.bookmark(mark.revision(), mark.initialEventsEnd()));
                case WatchEvent.Failure failure -> out.write(frames.error(status(failure.cause())));
            }
        }
        if (!burst.isEmpty()) {
            out.flush();
        }
    }

    /**
     * Skips an object that has no such form, as when a field was given the wrong type in etcd. If
     * the watch ended instead, the next one would meet the same object.
     */
    private Optional<byte[]> encode(WatchEvent.Change change, WatchFrames frames) {
        try {
            return Optional.of(frames.change(change));
        } catch (RuntimeException e) {
            // The message may quote a part of a Secret.
            log.error(
                    "a watch skips an object that can't be encoded",
                    "key",
                    change.object().key(),
                    "err",
                    e.getClass().getSimpleName());
            return Optional.empty();
        }
    }

    private static ObjectNode status(StorageException cause) {
        String message = String.valueOf(cause.getMessage());
        ApiException error =
                cause.kind() == StorageException.Kind.EXPIRED
                        ? ApiException.expired(message)
                        : ApiException.internalError(message);
        return error.status().toTree();
    }
}
