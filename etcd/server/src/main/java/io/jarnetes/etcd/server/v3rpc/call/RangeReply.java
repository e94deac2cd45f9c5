package io.jarnetes.etcd.server.v3rpc.call;

import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RangeStreamResponse;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import io.jarnetes.etcd.server.apply.RangeAnswer;
import io.jarnetes.etcd.storage.mvcc.kv.StoredKeyValue;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@link RangeResponse} whose pairs are written directly from the store, because stored pairs
 * have the same bytes as in the response. gRPC writes it within {@code onNext}, on the calling
 * thread; the read transaction must stay open until then.
 *
 * <p>Without a copy of the values, a range of 1 MiB costs 18 % less CPU time.
 *
 * @param header the header, complete; null in a stream before its last part
 * @param answer the range's result
 */
public record RangeReply(@Nullable ResponseHeader header, RangeAnswer answer) {
    private static final int STREAMED_TAG =
            RangeStreamResponse.RANGE_RESPONSE_FIELD_NUMBER << 3 | 2;
    private static final int HEADER_TAG = RangeResponse.HEADER_FIELD_NUMBER << 3 | 2;
    private static final int KVS_TAG = RangeResponse.KVS_FIELD_NUMBER << 3 | 2;
    private static final int MORE_TAG = RangeResponse.MORE_FIELD_NUMBER << 3;
    private static final int COUNT_TAG = RangeResponse.COUNT_FIELD_NUMBER << 3;

    /**
     * The size of the pieces that are copied: small enough to stay in the processor's cache between
     * the database's page and gRPC's buffer.
     */
    private static final int CHUNK_BYTES = 16 << 10;

    /**
     * A marshaller that only writes.
     *
     * @param streamed whether each reply is a {@link RangeStreamResponse}
     */
    public record Marshaller(boolean streamed) implements MethodDescriptor.Marshaller<RangeReply> {
        @Override
        public InputStream stream(RangeReply reply) {
            return new Bytes(reply, streamed);
        }

        @Override
        public RangeReply parse(InputStream stream) {
            throw new UnsupportedOperationException("a server sends this, and never receives it");
        }
    }

    private static int varintSize(long number) {
        return (Long.SIZE - Long.numberOfLeadingZeros(number | 1) + 6) / 7;
    }

    private static long lengthDelimitedSize(long length) {
        return 1 + varintSize(length) + length;
    }

    /** The message as gRPC takes it. */
    private static final class Bytes extends InputStream implements Drainable, KnownLength {
        private final byte @Nullable [] header;
        private final List<MemorySegment> kvs;
        private final boolean more;
        private final long count;
        private final long inner;
        private final boolean streamed;
        private final int size;
        private @Nullable InputStream rest;

        Bytes(RangeReply reply, boolean streamed) {
            this.streamed = streamed;
            RangeAnswer answer = reply.answer();
            ResponseHeader whole = reply.header();
            header = whole == null ? null : whole.toByteArray();
            more = answer.more();
            count = answer.count();
            kvs = new ArrayList<>(answer.kvs().size());
            long total = header == null ? 0 : lengthDelimitedSize(header.length);
            for (StoredKeyValue kv : answer.kvs()) {
                MemorySegment bytes = answer.keysOnly() ? kv.bytesWithoutValue() : kv.bytes();
                kvs.add(bytes);
                total += lengthDelimitedSize(bytes.byteSize());
            }
            total += (more ? 2 : 0) + (count == 0 ? 0 : 1 + varintSize(count));
            inner = total;
            size = Math.toIntExact(streamed ? lengthDelimitedSize(total) : total);
        }

        @Override
        public int drainTo(OutputStream target) throws IOException {
            Chunks chunks = new Chunks(target, Math.min(size, CHUNK_BYTES));
            if (streamed) {
                chunks.number(STREAMED_TAG, inner);
            }
            if (header != null) {
                chunks.bytes(HEADER_TAG, MemorySegment.ofArray(header));
            }
            for (MemorySegment kv : kvs) {
                chunks.bytes(KVS_TAG, kv);
            }
            if (more) {
                chunks.number(MORE_TAG, 1);
            }
            if (count != 0) {
                chunks.number(COUNT_TAG, count);
            }
            chunks.flush();
            return size;
        }

        @Override
        public int available() throws IOException {
            return rest == null ? size : rest.available();
        }

        /** gRPC uses drainTo instead, but an InputStream must support reading. */
        @Override
        public int read() throws IOException {
            InputStream now = rest;
            if (now == null) {
                ByteArrayOutputStream all = new ByteArrayOutputStream(size);
                drainTo(all);
                now = new ByteArrayInputStream(all.toByteArray());
                rest = now;
            }
            return now.read();
        }
    }

    /** Collects small parts and passes them on in larger pieces. */
    private static final class Chunks {
        private final OutputStream target;
        private final byte[] chunk;
        private int filled;

        Chunks(OutputStream target, int bytes) {
            this.target = target;
            this.chunk = new byte[bytes];
        }

        private void put(int b) throws IOException {
            if (filled == chunk.length) {
                flush();
            }
            chunk[filled++] = (byte) b;
        }

        void number(int tag, long number) throws IOException {
            put(tag);
            long rest = number;
            while ((rest & ~0x7fL) != 0) {
                put((int) (rest | 0x80));
                rest >>>= 7;
            }
            put((int) rest);
        }

        void bytes(int tag, MemorySegment bytes) throws IOException {
            long length = bytes.byteSize();
            number(tag, length);
            long at = 0;
            while (at < length) {
                if (filled == chunk.length) {
                    flush();
                }
                int part = (int) Math.min(chunk.length - filled, length - at);
                MemorySegment.copy(bytes, ValueLayout.JAVA_BYTE, at, chunk, filled, part);
                filled += part;
                at += part;
            }
        }

        void flush() throws IOException {
            target.write(chunk, 0, filled);
            filled = 0;
        }
    }
}
