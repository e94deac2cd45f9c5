package io.jarnetes.console.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.base.log.Log;
import io.jarnetes.console.http.ConsoleException.Code;
import io.jarnetes.net.server.ResponseClosedException;
import io.jarnetes.net.server.ResponseWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the feeds' events to tabs, as server-sent events. A tab that doesn't read blocks its own
 * thread in a write, and so costs one event and the connection's buffer.
 */
final class EventStreams {
    static final String PATH = "/api/events";
    static final int MAX_STREAMS = 32;

    private static final long POLL_MILLIS = 200;

    /** A comment every 15 s keeps tunnels open, and finds tabs that have vanished. */
    private static final int POLLS_PER_PING = 75;

    private final Semaphore places = new Semaphore(MAX_STREAMS);
    private final Log log;

    EventStreams(Log log) {
        this.log = log;
    }

    void serve(Routes routes, Call call, ResponseWriter response) {
        Map<String, Supplier<Feed>> wanted = new LinkedHashMap<>(routes.feeds());
        if (!call.text("only").isEmpty()) {
            wanted.keySet().retainAll(List.of(call.text("only").split(",")));
        }
        if (!places.tryAcquire()) {
            throw new ConsoleException(
                    Code.TOO_MANY,
                    "the console is open in " + MAX_STREAMS + " tabs: close one of them");
        }
        Map<String, Feed> feeds = new LinkedHashMap<>();
        try {
            wanted.forEach((name, feed) -> feeds.put(name, feed.get()));
            stream(feeds, response);
        } finally {
            places.release();
            feeds.values().forEach(Feed::close);
        }
    }

    private void stream(Map<String, Feed> feeds, ResponseWriter response) {
        CountDownLatch gone = new CountDownLatch(1);
        response.onClose(gone::countDown);
        response.start(200, Responses.headers("text/event-stream"));
        try {
            response.write("retry: 1000\n\n".getBytes(UTF_8));
            long polls = 0;
            do {
                feeds.forEach((name, feed) -> send(name, feed.poll(), response));
                if (++polls % POLLS_PER_PING == 0) {
                    response.write(":\n\n".getBytes(UTF_8));
                }
                response.flush();
            } while (!gone.await(POLL_MILLIS, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            // It is too late for an error response. The connection closes, and the page reconnects.
            if (!(e instanceof ResponseClosedException)) {
                log.error("An event stream of the console failed", "err", e);
            }
        }
    }

    private static void send(String name, @Nullable Object event, ResponseWriter response) {
        if (event != null) {
            response.write(
                    ("event: " + name + "\ndata: " + Responses.json(event) + "\n\n")
                            .getBytes(UTF_8));
        }
    }
}
