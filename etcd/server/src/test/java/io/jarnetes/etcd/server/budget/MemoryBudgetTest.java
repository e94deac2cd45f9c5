package io.jarnetes.etcd.server.budget;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.rpc.wire.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
    private static final long MIB = 1 << 20;

    private final AtomicLong now = new AtomicLong();
    private final MemoryBudget budget = new MemoryBudget(100 * MIB, now::get);
    private final List<String> closed = new ArrayList<>();

    private Share client(String name, long mebibytes) {
        return budget.connect(_ -> closed.add(name)).open(mebibytes * MIB);
    }

    private static void assertRefused(Share share, long mebibytes, Code code) {
        assertThatThrownBy(() -> share.reserve(mebibytes * MIB))
                .isInstanceOfSatisfying(Refusal.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @Test
    void atTheLimitOnlyModestClientsAreServed() throws Refusal {
        Share large = client("large", 100);
        client("modest", 0).reserve(2 * MIB);
        assertRefused(client("next", 0), 20, Code.UNAVAILABLE);
        assertRefused(client("huge", 0), 101, Code.RESOURCE_EXHAUSTED);
        large.close();
        large.add(MIB);
        assertThat(budget.usedBytes()).isEqualTo(2 * MIB);
        assertThat(closed).isEmpty();
    }

    @Test
    void farAboveTheLimitTheLargestConnectionIsClosed() {
        client("a", 40);
        Share largest = client("b", 50);
        client("c", 40);
        assertThat(closed).containsExactly("b");
        largest.close();
        assertThat(budget.usedBytes()).isEqualTo(80 * MIB);
    }

    @Test
    void aStalledConnectionGivesWayAfterSomeTime() throws Refusal {
        client("stalled", 90);
        Share next = client("next", 0);
        assertRefused(next, 20, Code.UNAVAILABLE);
        assertThat(closed).isEmpty();
        now.addAndGet(MemoryBudget.PATIENCE.toNanos());
        assertRefused(next, 20, Code.UNAVAILABLE);
        assertThat(closed).containsExactly("stalled");
        next.reserve(20 * MIB);
    }

    @Test
    void aClientWithManyWatchesHasTimeToReadALargeResponse() throws Refusal {
        Share watching = client("watching", 1);
        now.addAndGet(MemoryBudget.PATIENCE.toNanos());
        watching.reserve(60 * MIB);
        assertRefused(client("next", 0), 60, Code.UNAVAILABLE);
        assertThat(closed).isEmpty();
        now.addAndGet(MemoryBudget.PATIENCE.toNanos());
        watching.reserve(MIB);
        assertRefused(client("next", 0), 60, Code.UNAVAILABLE);
        assertThat(closed).containsExactly("watching");
    }

    @Test
    void evictedConnectionsCountUntilTheyAreClosed() {
        MemoryBudget small = new MemoryBudget(100 * MIB, () -> 0);
        List<ConnectionShare> all = new ArrayList<>();
        int readMebibytes = 0;
        for (int i = 0; i < 30; i++) {
            all.add(small.connect(_ -> {}));
            Share share = all.getLast().open(0);
            for (int read = 0; read < 20 && !share.isClosed(); read++) {
                share.add(MIB);
                readMebibytes++;
            }
        }
        assertThat(readMebibytes).isBetween(133, 133 + all.size());
        assertThat(small.connect(_ -> {}).open(4096).isClosed()).isFalse();
        all.forEach(ConnectionShare::close);
        assertThat(small.connect(_ -> {}).open(120 * MIB).isClosed()).isFalse();
    }
}
