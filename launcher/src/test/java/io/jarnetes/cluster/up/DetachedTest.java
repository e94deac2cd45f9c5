package io.jarnetes.cluster.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Failure.Kind;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.ServerTime;
import io.jarnetes.cluster.directory.Policy;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A challenge repeats its start on other ports only after {@link Kind#PORT_IN_USE}. */
class DetachedTest {
    @TempDir Path dir;

    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    private Kind failure(String flag) throws IOException {
        List<Failure> failures = new ArrayList<>();
        Invocation invocation =
                new Invocation(
                        List.of("--data-dir=" + dir, "--ephemeral-ports", flag),
                        Map.of(),
                        System.out,
                        new PrintStream(errors, true, StandardCharsets.UTF_8),
                        new CompletableFuture<>(),
                        new ServerTime(),
                        _ -> {},
                        failures::add);
        assertThat(new Detached(dir, Policy.USUAL, invocation).start(null)).isEqualTo(1);
        assertThat(errors.toString(StandardCharsets.UTF_8))
                .startsWith("up: ")
                .contains(" is in use")
                .hasLineCount(1);
        return failures.getFirst().kind();
    }

    @Test
    void aTakenPortIsReported() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(failure("--apiserver-port=" + taken.getLocalPort()))
                    .isEqualTo(Kind.PORT_IN_USE);
        }
    }

    @Test
    void anErrorThatOnlyQuotesThoseWordsIsNot() throws IOException {
        assertThat(failure("--from=" + dir.resolve("port 80 is in use"))).isEqualTo(Kind.OTHER);
    }
}
