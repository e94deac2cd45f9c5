package io.jarnetes.etcd.server.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.server.net.PeerHttpClient;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import java.io.IOException;
import java.net.ConnectException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class PeerErrorsTest {
    @Test
    void failuresAreToldWithoutJavasNames() {
        assertThat(
                        PeerErrors.text(
                                new CompletionException(
                                        new ConnectException(
                                                "finishConnect(..) failed: Connection refused: localhost/127.0.0.1:2380"))))
                .isEqualTo("dial tcp 127.0.0.1:2380: connect: connection refused");
        assertThat(PeerErrors.text(new CompletionException(new TimeoutException())))
                .isEqualTo("context deadline exceeded");
    }

    @Test
    void aNewMemberAtAnOldUrlDoesNotMeanOurRemoval() {
        byte[] body = "cannot process message to mismatch member".getBytes(UTF_8);
        assertThat(
                        Pipeline.failureOf(
                                new PeerHttpClient.Response(403, EmptyHttpHeaders.INSTANCE, body)))
                .isExactlyInstanceOf(IOException.class);
    }
}
