package io.jarnetes.etcd.server.peer.protocol;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jarnetes.etcd.raft.message.Message;
import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;

/** Reads what {@link MessageEncoder} writes. */
public final class MessageDecoder implements StreamDecoder {
    /**
     * Upstream's limit of a message (512 MiB), or what the heap allows: decoding copies a message
     * several times.
     */
    public static final int MAX_MESSAGE_BYTES =
            (int) Math.min(512 << 20, Runtime.getRuntime().maxMemory() / 8);

    /** The largest data of an entry that fits into a message, beside its other fields. */
    public static final int MAX_ENTRY_BYTES = MAX_MESSAGE_BYTES - 1024;

    private final long maxBytes;

    public MessageDecoder(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    @Override
    public void decode(ByteBuf in, Consumer<Message> out) {
        while (in.readableBytes() >= Long.BYTES) {
            long size = checkedSize(in.getLong(in.readerIndex()), maxBytes);
            if (in.readableBytes() < Long.BYTES + size) {
                return;
            }
            in.skipBytes(Long.BYTES);
            out.accept(read(in, (int) size));
        }
    }

    public static long checkedSize(long size, long maxBytes) {
        if (size < 0 || size > maxBytes) {
            throw new PeerProtocolException(
                    "a message of " + size + " bytes, more than " + maxBytes);
        }
        return size;
    }

    static Message read(ByteBuf in, int size) {
        try {
            io.jarnetes.etcd.proto.raftpb.Message m =
                    io.jarnetes.etcd.proto.raftpb.Message.parseFrom(
                            in.nioBuffer(in.readerIndex(), size));
            in.skipBytes(size);
            return MessageCodec.fromProto(m);
        } catch (InvalidProtocolBufferException e) {
            throw new PeerProtocolException("malformed raft message of " + size + " bytes", e);
        }
    }
}
