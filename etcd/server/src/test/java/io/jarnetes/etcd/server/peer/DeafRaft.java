package io.jarnetes.etcd.server.peer;

import io.jarnetes.etcd.raft.message.Message;

/** Drops all messages, and only notes that a peer was unreachable. */
final class DeafRaft implements PeerRaft {
    private volatile boolean unreachable;

    boolean sawUnreachablePeer() {
        return unreachable;
    }

    @Override
    public void process(Message message) {}

    @Override
    public boolean isIdRemoved(long id) {
        return false;
    }

    @Override
    public void reportUnreachable(long id) {
        unreachable = true;
    }

    @Override
    public void reportSnapshot(long id, boolean delivered) {}

    @Override
    public void removedFromCluster() {}
}
