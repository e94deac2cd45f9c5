package io.jarnetes.apiserver.server.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.webhook.LoopbackServer.Answer;
import io.jarnetes.base.FieldTypes;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.kubeconfig.KubeConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeconfigServerTest {

    @ParameterizedTest
    @CsvSource({
        "500, A, b, 5",
        "502, A, b, 5",
        "503, A, b, 1",
        "403, A, b, 1",
        "403, Retry-After, 1, 5",
        "503, Retry-After, 0, 11",
        "429, Retry-After, 0, 55",
        "307, Location, /again, 10",
    })
    void aReviewIsSentAsOftenAsByUpstream(
            int status, String header, String value, int requests, @TempDir Path dir)
            throws IOException {
        try (LoopbackServer hook =
                        new LoopbackServer(_ -> new Answer(status, "", Map.of(header, value)));
                KubeconfigServer server = clientOf(hook, dir)) {
            assertThatThrownBy(() ->
                            server.review(Trees.object(), new FieldTypes("status.allowed bool")))
                    .isInstanceOf(IOException.class);
            assertThat(hook.asked()).hasSize(requests);
        }
    }

    @Test
    void auditEventsAreSentOnceWhateverTheBodyOfTheirAcceptance(@TempDir Path dir)
            throws IOException {
        try (LoopbackServer hook = new LoopbackServer(_ -> new Answer(200, "ok", Map.of()));
                KubeconfigServer server = clientOf(hook, dir)) {
            server.deliver(Trees.object());
            assertThat(hook.asked()).hasSize(1);
        }
    }

    private static KubeconfigServer clientOf(LoopbackServer hook, Path dir) throws IOException {
        return new KubeconfigServer(
                KubeConfig.load(hook.kubeconfig(dir.resolve("hook"))),
                Duration.ofSeconds(30),
                Duration.ZERO,
                new Metrics());
    }
}
