package io.jarnetes.base;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.BusyCarriers;
import io.jarnetes.tests.support.Eventually;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BargingLockTest {

    @Test
    void aPlatformThreadPassesAWaiterThatGetsNoCarrier() {
        BargingLock lock = new BargingLock();
        lock.lock();
        Thread virtual = Thread.startVirtualThread(() -> lock.run(() -> {}));
        Eventually.until("the first waiter", () -> virtual.getState() == Thread.State.WAITING);
        try (var _ = new BusyCarriers()) {
            Thread platform = Thread.ofPlatform().daemon().start(() -> lock.run(() -> {}));
            Eventually.until(
                    "the second waiter",
                    () ->
                            Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING)
                                    .contains(platform.getState()));
            lock.unlock();
            Eventually.until("the platform thread to pass", () -> !platform.isAlive());
            assertThat(virtual.isAlive()).isTrue();
        }
        Eventually.until("the virtual thread to pass", () -> !virtual.isAlive());
    }
}
