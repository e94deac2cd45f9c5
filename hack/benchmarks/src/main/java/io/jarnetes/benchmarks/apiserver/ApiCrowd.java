package io.jarnetes.benchmarks.apiserver;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Creates objects and opens watches in thousands, and counts the events of all its watches. */
public final class ApiCrowd implements AutoCloseable {
    private static final int WATCHES_PER_CONNECTION = 100;
    private static final long WAIT_SECONDS = 120;

    private final ApiConnection.Source server;
    private final ApiRequests writers;
    private final List<ApiConnection> connections = new ArrayList<>();
    private final Semaphore begun = new Semaphore(0);
    private final Semaphore events = new Semaphore(0);
    private volatile @Nullable String ended;

    public ApiCrowd(EventLoopGroup loops, Path pki, int port)
            throws IOException, InterruptedException {
        SslContext tls = ApiConnection.administrator(pki);
        server = () -> ApiConnection.open(loops, tls, port);
        writers = new ApiRequests(server);
    }

    /** The name of the object with this number. */
    public static String name(long number) {
        return "crowd-" + number;
    }

    /** Creates objects that have only a name, with the numbers from {@code first} on. */
    public void create(String collection, int first, int count) throws InterruptedException {
        ApiRequests.Form.Body body =
                number -> ApiObjects.bytes("{\"metadata\":{\"name\":\"" + name(number) + "\"}}");
        writers.run(
                new ApiRequests.Form("POST", 201, _ -> collection, body), first, count, () -> 0);
    }

    /** Opens watches, one connection after the other, and waits until they have begun. */
    public void watch(int count, IntFunction<String> path)
            throws IOException, InterruptedException {
        for (int first = 0; first < count; first += WATCHES_PER_CONNECTION) {
            ApiConnection connection = server.connect();
            connections.add(connection);
            int end = Math.min(count, first + WATCHES_PER_CONNECTION);
            for (int i = first; i < end; i++) {
                connection.send("GET", path.apply(i), ApiObjects.JSON, null, new Watch());
            }
            await(begun, end - first, "watches");
        }
    }

    /** Waits for this many further events. Fails if any watch has ended. */
    public void awaitEvents(int count) throws IOException, InterruptedException {
        await(events, count, "events");
    }

    private void await(Semaphore arrived, int count, String what)
            throws IOException, InterruptedException {
        for (int second = 0; second < WAIT_SECONDS; second++) {
            boolean all = arrived.tryAcquire(count, 1, TimeUnit.SECONDS);
            if (ended != null) {
                throw new IOException(ended);
            }
            if (all) {
                return;
            }
        }
        throw new IOException(
                "only %d of %d %s came".formatted(arrived.availablePermits(), count, what));
    }

    @Override
    public void close() {
        writers.close();
        connections.forEach(ApiConnection::close);
    }

    /** In JSON, each event is one line. */
    private final class Watch implements ApiConnection.Answer {
        @Override
        public void begin() {
            begun.release();
        }

        @Override
        public void data(ByteBuf part) {
            for (int length; (length = part.bytesBefore((byte) '\n')) >= 0; ) {
                part.skipBytes(length + 1);
                events.release();
            }
        }

        @Override
        public void end(int status) {
            ended = "a watch has ended, with status " + status;
        }
    }
}
