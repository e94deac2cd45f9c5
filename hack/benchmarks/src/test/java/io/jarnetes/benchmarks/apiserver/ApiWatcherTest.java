package io.jarnetes.benchmarks.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.benchmarks.measure.Histogram;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class ApiWatcherTest {
    private static final int EXISTING = 2;
    private static final int CHANGES = 3;
    private static final String EVENT =
            "configmaps" + ApiWatcher.MARK + "0".repeat(ApiWatcher.DIGITS);

    private final ApiWatcher watcher = new ApiWatcher(new Histogram(), EXISTING, CHANGES);

    private void receive(String data) {
        watcher.data(Unpooled.copiedBuffer(data, StandardCharsets.US_ASCII));
    }

    @Test
    void countsOnlyChangesHoweverTheDataIsSplit() throws InterruptedException {
        assertThat(watcher.awaitBeginning(0)).isFalse();
        receive(EVENT.repeat(EXISTING));
        assertThat(watcher.awaitBeginning(0)).isTrue();
        assertThat(watcher.awaitChanges(0)).isFalse();

        EVENT.repeat(CHANGES).chars().forEach(each -> receive(Character.toString(each)));

        assertThat(watcher.awaitChanges(0)).isTrue();
        assertThat(watcher.delivered()).isEqualTo(CHANGES);
    }

    @Test
    void aWatchThatEndsEarlyCountsWhatCame() throws InterruptedException {
        receive(EVENT.repeat(EXISTING + 1));
        watcher.end(200);

        assertThat(watcher.awaitChanges(0)).isTrue();
        assertThat(watcher.refused()).isFalse();
        assertThat(watcher.delivered()).isEqualTo(1);
    }

    @Test
    void aRefusedWatchKeepsTheReason() throws InterruptedException {
        receive("\0\1Timeout\2\3Too large resource version");
        receive("");
        watcher.end(200);

        assertThat(watcher.awaitBeginning(0)).isTrue();
        assertThat(watcher.refused()).isTrue();
        assertThat(watcher.refusal()).isEqualTo("status 200: Timeout Too large resource version");
    }
}
