package io.jarnetes.benchmarks.apiserver;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** One client of the administrator, which makes one request after the other and may watch. */
public final class ApiSession implements AutoCloseable {
    private static final long ANSWER_SECONDS = 120;

    private final ApiConnection connection;

    /**
     * @param status 0 if the answer was cut off or didn't come
     */
    public record Reply(int status, String body) {}

    public ApiSession(EventLoopGroup loops, Path pki, int port)
            throws IOException, InterruptedException {
        connection = ApiConnection.open(loops, ApiConnection.administrator(pki), port);
    }

    /**
     * @param body JSON, which for PATCH is a merge patch; empty for none
     */
    public Reply call(String method, String path, String body) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        StringBuilder text = new StringBuilder();
        connection.send(
                method,
                path,
                ApiObjects.JSON,
                method.equals("PATCH") ? "application/merge-patch+json" : ApiObjects.JSON,
                body.isEmpty() ? null : ApiObjects.bytes(body),
                new ApiConnection.Answer() {
                    @Override
                    public void data(ByteBuf part) {
                        text.append(part.toString(StandardCharsets.ISO_8859_1));
                    }

                    @Override
                    public void end(int status) {
                        reply.complete(new Reply(status, text.toString()));
                    }
                });
        return reply.completeOnTimeout(new Reply(0, ""), ANSWER_SECONDS, TimeUnit.SECONDS).join();
    }

    /** Makes a request that must succeed. */
    public void require(String method, String path, String body) throws IOException {
        Reply reply = call(method, path, body);
        if (reply.status / 100 != 2) {
            throw new IOException(method + " " + path + ": " + reply.status + " " + reply.body);
        }
    }

    /** Opens a watch whose events are thrown away. It lasts until the session is closed. */
    public void watch(String path) {
        connection.send("GET", path, ApiObjects.JSON, null, _ -> {});
    }

    @Override
    public void close() {
        connection.close();
    }
}
