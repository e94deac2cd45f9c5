package io.jarnetes.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.testkit.engine.EngineTestKit;

class RelayTest {

    private static String answer(Relay.Route route) throws IOException {
        URI url = URI.create(new Relay(route, RelayTest.class.getClassLoader()).url());
        try (Socket client = new Socket(url.getHost(), url.getPort())) {
            client.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(UTF_8));
            return new String(client.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @Test
    void eachRelayHasItsOwnAnswerButNoOwnThread() throws IOException {
        assertThat(
                        answer(() -> {
                            throw new TimeoutException("not yet");
                        }))
                .startsWith("HTTP/1.1 503")
                .contains("not yet");
        assertThat(
                        answer(() -> {
                            throw new JarnetesException("never");
                        }))
                .startsWith("HTTP/1.1 400")
                .contains("never");
        assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .containsOnlyOnce("jarnetes-acceptor");
    }

    @Test
    void theRequestOfAClientThatGaveUpIsDropped() throws IOException {
        try (Socket client = new Socket()) {
            assertThat(Relay.isWaiting(client, new ByteArrayInputStream(new byte[100]))).isFalse();
        }
    }

    @Test
    void aFloodIsNeitherHeldNorCut() throws IOException {
        int size = 2 * Relay.MAX_HELD_BYTES;
        InputStream sent = new ByteArrayInputStream(new byte[size]);
        InputStream requests = new BufferedInputStream(sent);
        try (Socket client = new Socket()) {
            assertThat(Relay.isWaiting(client, requests)).isTrue();
        }
        assertThat(sent.available()).isPositive();
        assertThat(requests.readAllBytes().length).isEqualTo(size);
    }

    @Test
    void anUnknownClassIsBlamedOnlyIfItRunsAlone() {
        var events =
                EngineTestKit.engine("junit-jupiter")
                        .selectors(selectClass(UnknownCase.class))
                        .execute();
        assertThat(events.allEvents().failed().list()).isEmpty();
        assertThat(events.testEvents().succeeded().count()).isOne();
    }

    @JarnetesTest(exclusive = true)
    private interface Parallel {}

    static class UnknownCase {
        @RegisterExtension static final Extension INITIALISES_THE_CLASS = new Extension() {};

        static {
            List<StartingClass> unknown = List.of(new StartingClass(null));
            LazyCluster other =
                    LazyCluster.of(Parallel.class.getAnnotationsByType(JarnetesTest.class)[0]);
            assertThatThrownBy(() -> DefaultClient.agreed(Set.of(), unknown, Duration.ZERO))
                    .isInstanceOf(JarnetesException.class)
                    .hasMessageContaining("Annotate that class");
            assertThatThrownBy(() -> DefaultClient.agreed(Set.of(other), unknown, Duration.ZERO))
                    .isInstanceOf(TimeoutException.class);
        }

        @Test
        void isInitialised() {}
    }
}
