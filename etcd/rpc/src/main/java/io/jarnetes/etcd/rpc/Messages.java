package io.jarnetes.etcd.rpc;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.grpc.Drainable;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.jarnetes.etcd.rpc.wire.Framing;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;

/**
 * Converts messages from and to bytes. Those of protobuf are converted directly, because gRPC's
 * marshallers would copy them through streams.
 */
public final class Messages {
    /** Larger messages go into direct buffers, so that the garbage collector doesn't copy them. */
    private static final int SMALL_BYTES = 16 << 10;

    private static final int PIECE_BYTES = 256 << 10;

    private Messages() {}

    /**
     * @param marshaller one of protobuf's
     */
    public static <T> T parse(Marshaller<T> marshaller, byte[] bytes)
            throws InvalidProtocolBufferException {
        PrototypeMarshaller<T> protobuf = (PrototypeMarshaller<T>) marshaller;
        MessageLite prototype =
                (MessageLite) Objects.requireNonNull(protobuf.getMessagePrototype());
        return protobuf.getMessageClass().cast(prototype.getParserForType().parseFrom(bytes));
    }

    /**
     * A message with its prefix, in pieces that the caller must release.
     *
     * @param marshaller its streams must know their length, and be {@link Drainable}
     */
    public static <T> List<ByteBuf> encode(
            Marshaller<T> marshaller, T content, ByteBufAllocator allocator) {
        return encode(marshaller, content, allocator, _ -> true);
    }

    /**
     * @param fits is given the size of a large message before memory is taken for it
     * @return no pieces if the message doesn't fit
     */
    public static <T> List<ByteBuf> encode(
            Marshaller<T> marshaller, T content, ByteBufAllocator allocator, IntPredicate fits) {
        try {
            if (content instanceof MessageLite message) {
                int size = message.getSerializedSize();
                if (size <= SMALL_BYTES) {
                    byte[] bytes = Framing.prefixed(size, size);
                    message.writeTo(
                            CodedOutputStream.newInstance(bytes, Framing.PREFIX_BYTES, size));
                    return List.of(Unpooled.wrappedBuffer(bytes));
                }
            }
            try (InputStream in = marshaller.stream(content)) {
                int size = in.available();
                return size <= SMALL_BYTES || fits.test(size) ? drain(in, allocator) : List.of();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A copy of plain bytes, in pieces that the caller must release. */
    public static List<ByteBuf> pieces(byte[] bytes, ByteBufAllocator allocator) {
        try (Pieces out = new Pieces(bytes.length, allocator)) {
            out.write(bytes);
            return out.pieces;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<ByteBuf> drain(InputStream in, ByteBufAllocator allocator)
            throws IOException {
        int size = in.available();
        Pieces out = new Pieces((long) Framing.PREFIX_BYTES + size, allocator);
        try {
            out.write(Framing.prefixed(size, 0));
            ((Drainable) in).drainTo(out);
            return out.pieces;
        } catch (IOException | RuntimeException | Error e) {
            out.pieces.forEach(ByteBuf::release);
            throw e;
        }
    }

    private static final class Pieces extends OutputStream {
        private final List<ByteBuf> pieces = new ArrayList<>(1);
        private final ByteBufAllocator allocator;
        private ByteBuf last = Unpooled.EMPTY_BUFFER;
        private long left;

        Pieces(long size, ByteBufAllocator allocator) {
            this.left = size;
            this.allocator = allocator;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (length > left) {
                throw new IOException("a message is longer than its marshaller has said");
            }
            for (int done = 0; done < length; ) {
                if (!last.isWritable()) {
                    last =
                            left <= SMALL_BYTES
                                    ? Unpooled.wrappedBuffer(new byte[(int) left]).clear()
                                    : allocator.directBuffer((int) Math.min(left, PIECE_BYTES));
                    pieces.add(last);
                }
                int count = Math.min(length - done, last.writableBytes());
                last.writeBytes(bytes, offset + done, count);
                done += count;
                left -= count;
            }
        }
    }
}
