package io.jarnetes.etcd.server.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.MessageType;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class PeerLimitsTest {
    @Test
    void unfinishedBodiesShareOneAllowance() {
        Semaphore allowance = new Semaphore(10);
        ArrivingBody first = new ArrivingBody(allowance, 8);
        ArrivingBody second = new ArrivingBody(allowance, 8);
        assertThat(add(first, 8)).isZero();
        assertThat(add(first, 1)).isEqualTo(413);
        assertThat(add(second, 3)).isEqualTo(503);
        first.release();
        assertThat(add(second, 3)).isZero();
    }

    private static int add(ArrivingBody body, int bytes) {
        PeerEndpoint.Response refusal = body.add(Unpooled.wrappedBuffer(new byte[bytes]));
        return refusal == null ? 0 : refusal.status();
    }

    @Test
    void waitingMessagesAreLimitedInBytes() {
        ReceiveBuffers buffers = new ReceiveBuffers(10);
        Message append =
                Message.of(MessageType.MSG_APP)
                        .entries(List.of(new Entry(EntryType.NORMAL, 1, 1, new byte[6])))
                        .build();
        buffers.enter(append);
        assertThatThrownBy(() -> buffers.enter(append))
                .isInstanceOf(ReceiveBufferFullException.class);
        buffers.enter(Message.of(MessageType.MSG_HEARTBEAT).build());
        buffers.leave(append);
        buffers.enter(append);
    }
}
