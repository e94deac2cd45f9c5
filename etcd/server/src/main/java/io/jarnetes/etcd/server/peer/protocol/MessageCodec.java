package io.jarnetes.etcd.server.peer.protocol;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.jarnetes.etcd.proto.raftpb.Entry;
import io.jarnetes.etcd.proto.raftpb.Message;
import io.jarnetes.etcd.proto.raftpb.MessageType;
import io.jarnetes.etcd.proto.raftpb.Snapshot;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.storage.snap.SnapFile;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts between raft's records and raftpb. Scalars are always written, like upstream's encoder
 * does. Upstream adds an empty snapshot to every message, which is read as no snapshot.
 */
public final class MessageCodec {
    private MessageCodec() {}

    /** The protobuf form; entry data is shared, not copied. */
    public static Message toProto(io.jarnetes.etcd.raft.message.Message m) {
        Message.Builder b =
                Message.newBuilder()
                        .setType(type(m.type()))
                        .setTo(m.to())
                        .setFrom(m.from())
                        .setTerm(m.term())
                        .setLogTerm(m.logTerm())
                        .setIndex(m.index())
                        .setCommit(m.commit())
                        .setVote(m.vote())
                        .setReject(m.reject())
                        .setRejectHint(m.rejectHint());
        for (io.jarnetes.etcd.raft.message.Entry e : m.entries()) {
            b.addEntries(toProto(e));
        }
        if (!m.snapshot().isEmpty()) {
            b.setSnapshot(SnapFile.toProto(m.snapshot()));
        }
        if (m.context().length > 0) {
            b.setContext(UnsafeByteOperations.unsafeWrap(m.context()));
        }
        return b.build();
    }

    private static MessageType type(io.jarnetes.etcd.raft.message.MessageType type) {
        MessageType found = MessageType.forNumber(type.number());
        if (found == null) {
            throw new IllegalArgumentException("no raftpb type for " + type);
        }
        return found;
    }

    /** The protobuf form; the data is shared, not copied. */
    public static Entry toProto(io.jarnetes.etcd.raft.message.Entry e) {
        Entry.Builder b =
                Entry.newBuilder()
                        .setType(entryType(e.type()))
                        .setTerm(e.term())
                        .setIndex(e.index());
        if (e.data().length > 0) {
            b.setData(UnsafeByteOperations.unsafeWrap(e.data()));
        }
        return b.build();
    }

    private static io.jarnetes.etcd.proto.raftpb.EntryType entryType(EntryType type) {
        return switch (type) {
            case NORMAL -> io.jarnetes.etcd.proto.raftpb.EntryType.EntryNormal;
            case CONF_CHANGE -> io.jarnetes.etcd.proto.raftpb.EntryType.EntryConfChange;
            case CONF_CHANGE_V2 -> io.jarnetes.etcd.proto.raftpb.EntryType.EntryConfChangeV2;
        };
    }

    /**
     * The record of a protobuf message.
     *
     * @throws PeerProtocolException if raft has no such type of message or entry
     */
    public static io.jarnetes.etcd.raft.message.Message fromProto(Message m) {
        io.jarnetes.etcd.raft.message.MessageType type =
                io.jarnetes.etcd.raft.message.MessageType.of(m.getType().getNumber());
        if (type == null) {
            throw new PeerProtocolException("unknown raft message type " + m.getType());
        }
        List<io.jarnetes.etcd.raft.message.Entry> entries = new ArrayList<>(m.getEntriesCount());
        for (Entry e : m.getEntriesList()) {
            entries.add(fromProto(e));
        }
        return io.jarnetes.etcd.raft.message.Message.of(type)
                .to(m.getTo())
                .from(m.getFrom())
                .term(m.getTerm())
                .logTerm(m.getLogTerm())
                .index(m.getIndex())
                .entries(entries)
                .commit(m.getCommit())
                .vote(m.getVote())
                .snapshot(fromProto(m.getSnapshot()))
                .reject(m.getReject())
                .rejectHint(m.getRejectHint())
                .context(bytes(m.getContext()))
                .build();
    }

    /** The record of a protobuf entry. */
    public static io.jarnetes.etcd.raft.message.Entry fromProto(Entry e) {
        return new io.jarnetes.etcd.raft.message.Entry(
                EntryType.of(e.getType().getNumber()),
                e.getTerm(),
                e.getIndex(),
                bytes(e.getData()));
    }

    /** The record of a protobuf snapshot; an empty one is {@code Snapshot.EMPTY}. */
    public static io.jarnetes.etcd.raft.message.Snapshot fromProto(Snapshot s) {
        return s.getMetadata().getIndex() == 0
                ? io.jarnetes.etcd.raft.message.Snapshot.EMPTY
                : SnapFile.fromProto(s);
    }

    private static byte[] bytes(ByteString s) {
        return s.isEmpty() ? io.jarnetes.etcd.raft.message.Entry.NO_DATA : s.toByteArray();
    }
}
