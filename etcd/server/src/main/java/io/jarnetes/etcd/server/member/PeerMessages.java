package io.jarnetes.etcd.server.member;

import io.jarnetes.etcd.raft.log.Entries;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.MessageType;
import io.jarnetes.etcd.server.metrics.Statistics;
import io.jarnetes.etcd.server.peer.MemberRemovedException;
import io.jarnetes.etcd.server.peer.PeerRaft;

/**
 * Passes messages from other members, and events of the connections to them, to the raft thread.
 */
public final class PeerMessages implements PeerRaft {
    private final EtcdMember member;
    private final Statistics statistics;

    public PeerMessages(EtcdMember member, Statistics statistics) {
        this.member = member;
        this.statistics = statistics;
    }

    @Override
    public void process(Message message) {
        if (isIdRemoved(message.from())) {
            throw new MemberRemovedException(message.from());
        }
        if (message.to() != member.memberId()) {
            throw new IllegalArgumentException(
                    "message to "
                            + Ids.hex(message.to())
                            + " arrived at "
                            + Ids.hex(member.memberId()));
        }
        if (message.type() == MessageType.MSG_APP) {
            statistics.appendReceived(Entries.payloadBytes(message.entries()));
        }
        member.core().raft().step(message);
    }

    @Override
    public boolean isIdRemoved(long id) {
        return member.stores().cluster().isIdRemoved(id);
    }

    @Override
    public void reportUnreachable(long id) {
        member.core().raft().reportUnreachable(id);
    }

    @Override
    public void reportSnapshot(long id, boolean delivered) {
        member.core().raft().reportSnapshot(id, delivered);
    }

    @Override
    public void removedFromCluster() {
        member.core().apply().peers().leaveSoon();
    }

    @Override
    public void peerActive(long id) {
        member.core().raft().peerActive(id);
    }

    @Override
    public void peerDisconnected(long id) {
        member.core().raft().peerDisconnected(id);
    }
}
