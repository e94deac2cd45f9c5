package io.jarnetes.etcd.server.peer.protocol;

import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.MessageType;
import io.netty.buffer.ByteBuf;

/** The message stream: 8 bytes big-endian length, then the protobuf message. */
public final class MessageEncoder implements StreamEncoder {
    private static final io.jarnetes.etcd.proto.raftpb.Message HEARTBEAT =
            MessageCodec.toProto(Message.of(MessageType.MSG_HEARTBEAT).build());

    @Override
    public void encode(Message message, ByteBuf out) {
        write(MessageCodec.toProto(message), out);
    }

    /** Writes the stream's own heartbeat: a MsgHeartbeat from 0 to 0. */
    @Override
    public void encodeHeartbeat(ByteBuf out) {
        write(HEARTBEAT, out);
    }

    public static void write(io.jarnetes.etcd.proto.raftpb.Message m, ByteBuf out) {
        out.writeLong(m.getSerializedSize());
        ProtoBytes.write(m, out);
    }
}
