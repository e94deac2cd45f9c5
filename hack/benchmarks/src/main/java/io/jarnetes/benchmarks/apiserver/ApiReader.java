package io.jarnetes.benchmarks.apiserver;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads small objects as the administrator, from an API server that may not be listening yet. */
public final class ApiReader implements AutoCloseable {
    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final int ANSWER_SECONDS = 30;

    private final EventLoopGroup loops;
    private final SslContext tls;
    private final int port;
    private @Nullable ApiConnection connection;

    public ApiReader(EventLoopGroup loops, Path pki, int port) throws IOException {
        this.loops = loops;
        this.tls = ApiConnection.administrator(pki);
        this.port = port;
    }

    /** The body, if the server answers with status 200. */
    public Optional<String> get(String path) throws InterruptedException {
        Body body = new Body();
        try {
            if (connection == null) {
                connection = ApiConnection.open(loops, tls, port);
            }
            connection.send("GET", path, "*/*", null, body);
        } catch (IOException e) {
            return Optional.empty();
        }
        int status = body.ended.completeOnTimeout(0, ANSWER_SECONDS, TimeUnit.SECONDS).join();
        if (status == 0) {
            close();
        }
        return status == 200
                ? Optional.of(body.bytes.toString(StandardCharsets.UTF_8))
                : Optional.empty();
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }

    private static final class Body implements ApiConnection.Answer {
        private final ByteBuf bytes = Unpooled.buffer(0, MAX_BODY_BYTES);
        private final CompletableFuture<Integer> ended = new CompletableFuture<>();

        @Override
        public void data(ByteBuf part) {
            bytes.writeBytes(part);
        }

        @Override
        public void end(int status) {
            ended.complete(status);
        }
    }
}
