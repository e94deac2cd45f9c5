package io.jarnetes.etcd.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RedialTest {
    private static final String DROPPED = PeerErrors.text(new ClosedChannelException());

    private final EmbeddedChannel clock = new EmbeddedChannel();
    private int dials;
    private final Redial redial = new Redial(clock.eventLoop(), () -> dials++);

    RedialTest() {
        clock.freezeTime();
    }

    private int dialsAfter(long millis) {
        clock.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        clock.runPendingTasks();
        return dials;
    }

    @Test
    void onlyADroppedConnectionWaitsLong() {
        redial.unanswered(DROPPED);
        assertThat(dialsAfter(4999)).isZero();
        assertThat(dialsAfter(1)).isOne();
        redial.unanswered("connect: connection refused");
        assertThat(dialsAfter(20)).isEqualTo(2);
    }

    @Test
    void thePeersCallEndsTheWaitOnce() {
        redial.unanswered(DROPPED);
        redial.peerCalled();
        redial.peerCalled();
        assertThat(dialsAfter(0)).isOne();
        assertThat(dialsAfter(10_000)).isOne();
    }

    @Test
    void aCallDuringTheAttemptPreventsTheWait() {
        redial.peerCalled();
        redial.unanswered(DROPPED);
        assertThat(dialsAfter(20)).isOne();
    }
}
