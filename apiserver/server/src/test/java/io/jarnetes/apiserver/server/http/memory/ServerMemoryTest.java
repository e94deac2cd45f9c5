package io.jarnetes.apiserver.server.http.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.net.server.ResponseClosedException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ServerMemoryTest {

    private final Reservations memory = new Reservations(100, Duration.ofMinutes(5));

    private class Request implements Holder {
        private long stalledNanos;
        private boolean closed;

        @Override
        public long stalledNanos() {
            return stalledNanos;
        }

        @Override
        public boolean closed() {
            return closed;
        }

        @Override
        public void cancel() {
            closed = true;
            memory.release(this);
        }
    }

    @Test
    void onlyAStalledRequestHasToMakeRoom() {
        Request busy = new Request();
        Request stalled = new Request();
        stalled.stalledNanos = Reservations.MAX_STALL.toNanos() + 1;
        memory.reserve(stalled, 50);
        memory.reserve(busy, 50);
        assertThat(stalled.closed).isFalse();
        memory.reserve(new Request(), 50);
        assertThat(List.of(stalled.closed, busy.closed)).containsExactly(true, false);
    }

    @Test
    void aHugeRequestLeavesAQuarterAndThenOthersAreRefused() {
        Reservations impatient = new Reservations(100, Duration.ZERO);
        impatient.reserve(new Request(), 1_000);
        impatient.reserve(new Request(), 25);
        assertThatThrownBy(() -> impatient.reserve(new Request(), 1))
                .isInstanceOfSatisfying(
                        ApiException.class, e -> assertThat(e.code()).isEqualTo(429));
    }

    @Test
    void inACrowdedHeapFewerRequestsFit() {
        Reservations crowded = new Reservations(100, Duration.ZERO, () -> 4);
        Request first = new Request();
        crowded.reserve(first, 15);
        assertThatThrownBy(() -> crowded.reserve(new Request(), 15))
                .isInstanceOf(ApiException.class);
        crowded.release(first);
        crowded.reserve(new Request(), 15);
    }

    @Test
    void aCancelledRequestStopsWaiting() {
        memory.reserve(new Request(), 60);
        Request gone = new Request();
        gone.cancel();
        assertThatThrownBy(() -> memory.reserve(gone, 60))
                .isInstanceOf(ResponseClosedException.class);
    }

    @Test
    void theOldestBlockedWriterGoesAndSharedArraysCountOnce() {
        Backlog backlog = new Backlog(0, 100);
        Request oldest = new Request();
        backlog.block(oldest, new byte[40]);
        byte[] shared = new byte[40];
        List<Request> watches = List.of(new Request(), new Request(), new Request());
        watches.forEach(each -> backlog.block(each, shared));
        assertThat(oldest.closed).isFalse();
        backlog.block(new Request(), new byte[40]);
        assertThat(oldest.closed).isTrue();
        assertThat(watches).noneMatch(Request::closed);
    }

    @Test
    void aRequestDoesNotWaitForItself() {
        Reservations impatient = new Reservations(100, Duration.ZERO);
        Request request = new Request();
        impatient.reserve(request, 60);
        impatient.reserve(request, 70);
        assertThatThrownBy(() -> impatient.reserve(new Request(), 31))
                .isInstanceOf(ApiException.class);
    }

    @Test
    void aClientThatGoesOnAfterAPauseOfTheServerIsKept() {
        Request resumed =
                new Request() {
                    private int looks;

                    @Override
                    public long stalledNanos() {
                        if (++looks == 1) {
                            return Duration.ofHours(1).toNanos();
                        }
                        memory.release(this);
                        return 0;
                    }
                };
        memory.reserve(resumed, 60);
        memory.reserve(new Request(), 60);
        assertThat(resumed.closed()).isFalse();
    }
}
