package io.jarnetes.etcd.server.peer;

import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.MessageType;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the messages of each peer that wait for the raft thread, separately for proposals and for
 * all others, like upstream, and the bytes of all of them. Further messages are dropped, just as
 * the network may lose them; raft repeats what matters. For any thread.
 */
public final class ReceiveBuffers {
    /** The limit for each peer and each of the two kinds. */
    public static final int SIZE = 4096;

    private static final int MAX_BUFFERS = 256;

    private final Map<Long, Integer> proposals = new HashMap<>();
    private final Map<Long, Integer> others = new HashMap<>();
    private final long maxBytes;
    private long bytes;

    public ReceiveBuffers() {
        this(Runtime.getRuntime().maxMemory() / 4);
    }

    ReceiveBuffers(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** How many messages of this kind wait, by sender. */
    private Map<Long, Integer> waitingLike(Message message) {
        return message.type() == MessageType.MSG_PROP ? proposals : others;
    }

    private static long size(Message message) {
        long size = (long) message.context().length + message.snapshot().data().length;
        for (Entry entry : message.entries()) {
            size += entry.data().length;
        }
        return size;
    }

    /**
     * Reserves a place for a message.
     *
     * @throws ReceiveBufferFullException if there is none
     */
    public synchronized void enter(Message message) {
        Map<Long, Integer> waiting = waitingLike(message);
        int count = waiting.getOrDefault(message.from(), 0);
        long size = size(message);
        if (count >= SIZE
                || bytes + size > maxBytes
                || (count == 0 && proposals.size() + others.size() >= MAX_BUFFERS)) {
            throw new ReceiveBufferFullException(message.from());
        }
        waiting.put(message.from(), count + 1);
        bytes += size;
    }

    /** Releases a message's place when the raft thread takes it. */
    public synchronized void leave(Message message) {
        waitingLike(message)
                .computeIfPresent(message.from(), (peer, count) -> count == 1 ? null : count - 1);
        bytes -= size(message);
    }
}
