package io.jarnetes.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Invocation;
import io.jarnetes.launcher.cli.UpCommand;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.NotifySocket;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code up} as a service: its components are ready earlier than the whole, and must not report
 * that.
 */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "needs epoll")
@Tag("slow")
@Tag("integration")
class UpNotificationTest {

    @TempDir Path dir;

    @Test
    void onlyTheWholeControlPlaneNotifiesReadiness() throws Exception {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        CompletableFuture<Void> stop = new CompletableFuture<>();
        String data = dir.resolve("data").toString();
        List<String> args =
                List.of("--data-dir", data, "--ephemeral-ports", "--members=1", "--nodes=1");
        try (NotifySocket socket = new NotifySocket(dir.resolve("notify").toString())) {
            Map<String, String> env = Map.of("NOTIFY_SOCKET", socket.variable());
            FutureTask<Integer> ended =
                    new FutureTask<>(
                            () -> new UpCommand().run(new Invocation(args, env, out, out, stop)));
            Thread.ofPlatform().daemon().start(ended);
            Eventually.until("a message", () -> !socket.messages().isEmpty());
            assertThat(text.toString(StandardCharsets.UTF_8)).contains("ready in ");
            stop.complete(null);
            assertThat(ended.get()).isZero();
            assertThat(socket.messages()).containsExactly("READY=1\n");
        }
    }
}
