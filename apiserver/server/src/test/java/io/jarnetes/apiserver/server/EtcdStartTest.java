package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.EtcdStart.Obstacle;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.etcd.client.EtcdException;
import io.jarnetes.etcd.rpc.wire.Code;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

class EtcdStartTest {
    private static Obstacle obstacle(Exception cause) {
        String text = "unix:///a tls: etcdserver: permission denied";
        return Obstacle.of(new StorageException(StorageException.Kind.UNAVAILABLE, text, cause));
    }

    @Test
    void theCauseSaysWhatTheStartWaitsFor() {
        assertThat(obstacle(new IOException())).isEqualTo(Obstacle.SILENCE);
        assertThat(obstacle(new SslHandshakeTimeoutException(""))).isEqualTo(Obstacle.SILENCE);
        assertThat(obstacle(new SSLHandshakeException(""))).isEqualTo(Obstacle.TLS);
        assertThat(obstacle(new EtcdException(Code.PERMISSION_DENIED, "")))
                .isEqualTo(Obstacle.REFUSAL);
    }
}
