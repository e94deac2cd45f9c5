package io.jarnetes.testhost.reset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.etcd.client.EtcdException;
import io.jarnetes.etcd.client.WatchListener.Event;
import io.jarnetes.etcd.client.kv.KeyValue;
import io.jarnetes.etcd.rpc.wire.Code;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RegistryChangesTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final RegistryChanges changes = new RegistryChanges();

    private void written(String key, long revision) {
        byte[] name = ("/registry/" + key).getBytes(StandardCharsets.UTF_8);
        KeyValue kv = new KeyValue(name, new byte[0], revision, revision, 1, 0);
        changes.onEvents(revision, List.of(new Event(false, kv)));
    }

    private boolean quietAfter(long revision, Runnable ask) {
        return changes.quietAfter(revision, System.nanoTime(), ask, LIMIT);
    }

    @Test
    void requestsProgressUntilAllChangesArrived() {
        assertThat(quietAfter(5, () -> changes.onProgress(5))).isTrue();
        assertThat(quietAfter(6, () -> written("pods/default/p", 6))).isTrue();
    }

    @Test
    void aWriteAfterTheRevisionEndsTheWait() {
        written("pods/default/p", 7);
        assertThat(quietAfter(6, () -> {})).isFalse();
        assertThat(quietAfter(7, () -> {})).isTrue();
    }

    @Test
    void leasesThatAreRenewedDoNotCount() {
        written("leases/kube-system/kube-scheduler", 7);
        assertThat(quietAfter(6, () -> {})).isTrue();
    }

    @Test
    void theEndOfTheWatchIsReported() {
        changes.onClosed(0, new EtcdException(Code.UNAVAILABLE, "no member"));
        assertThatThrownBy(() -> quietAfter(1, () -> {})).hasMessage("no member");
    }
}
