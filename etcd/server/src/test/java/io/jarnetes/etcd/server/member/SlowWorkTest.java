package io.jarnetes.etcd.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlowWorkTest {
    @Test
    void workIsLimitedAndSkippedForCallersThatHaveGone() {
        List<Runnable> queue = new ArrayList<>();
        List<String> done = new ArrayList<>();
        SlowWork slow = new SlowWork(queue::add, 2);
        slow.run(() -> true, () -> done.add("gone"));
        slow.run(() -> false, () -> done.add("waiting"));
        assertThat(slow.run(() -> false, () -> done.add("third")).exceptionNow())
                .hasMessage("etcdserver: too many requests");
        queue.forEach(Runnable::run);
        assertThat(done).containsExactly("waiting");
        assertThat(slow.run(() -> false, () -> 1)).isNotDone();
    }
}
