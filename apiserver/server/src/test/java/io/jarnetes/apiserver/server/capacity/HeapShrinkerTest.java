package io.jarnetes.apiserver.server.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class HeapShrinkerTest {

    private int collections;
    private long weight;
    private final HeapShrinker shrinker = new HeapShrinker(() -> collections++);

    private int collectionsIn(int seconds, long mibPerSecond) {
        collections = 0;
        for (int i = 0; i < seconds; i++) {
            weight += mibPerSecond << 20;
            shrinker.update(weight);
        }
        return collections;
    }

    @Test
    void collectsWhenACleanUpHasEndedAndWhenEtcdHasCompacted() {
        assertThat(collectionsIn(100, 30)).isZero();
        assertThat(collectionsIn(3600, 0)).isZero();
        assertThat(collectionsIn(290, -10)).isZero();
        assertThat(collectionsIn(30, 0)).isOne();
        assertThat(collectionsIn(600, 0)).isZero();
        assertThat(collectionsIn(3600, 0)).isOne();
    }

    @Test
    void waitsUntilHalfOfTheObjectsAreGone() {
        assertThat(collectionsIn(100, 30)).isZero();
        assertThat(collectionsIn(100, -10)).isZero();
        assertThat(collectionsIn(3600, 0)).isZero();
        assertThat(collectionsIn(100, -10)).isZero();
        assertThat(collectionsIn(30, 0)).isOne();
    }

    @Test
    void objectsThatComeAndGoDoNotDelayIt() {
        int all = collectionsIn(100, 30) + collectionsIn(290, -10);
        for (int i = 0; i < 10; i++) {
            all += collectionsIn(2, 5) + collectionsIn(2, -5);
        }
        assertThat(all).isOne();
    }

    @Test
    void doesNotPauseAClusterThatWasFilledAgain() {
        assertThat(collectionsIn(100, 30) + collectionsIn(290, -10) + collectionsIn(30, 0)).isOne();
        assertThat(collectionsIn(100, 30) + collectionsIn(3600, 0)).isZero();
    }

    @Test
    void leavesALabAlone() {
        assertThat(collectionsIn(10, 10)).isZero();
        assertThat(collectionsIn(10, -10)).isZero();
        assertThat(collectionsIn(3600, 0)).isZero();
    }
}
