package io.jarnetes.etcd.server.budget;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class ClientWorkTest {
    private final Queue<Runnable> pool = new ArrayDeque<>();
    private final ClientWork work = new ClientWork(pool::add, 1);
    private final MemoryBudget budget = MemoryBudget.ofHeap();
    private final List<String> done = new ArrayList<>();

    @Test
    void connectionsAndTheMemberTakeTurnsAndCancelledWorkIsDropped() {
        ConnectionShare busy = budget.connect(_ -> {});
        Share cancelled = busy.open(0);
        var dropped = work.submit(cancelled, () -> done.add("cancelled"));
        for (String name : List.of("a1", "a2", "a3")) {
            work.submit(busy.open(0), () -> done.add(name));
        }
        work.submit(budget.connect(_ -> {}).open(0), () -> done.add("b"));
        pool.add(() -> done.add("member"));
        cancelled.close();
        assertThat(dropped).isCancelled();
        assertThat(work.submit(cancelled, () -> done.add("late"))).isCancelled();
        while (!pool.isEmpty()) {
            pool.remove().run();
        }
        assertThat(done).containsExactly("a1", "member", "b", "a2", "a3");
    }
}
