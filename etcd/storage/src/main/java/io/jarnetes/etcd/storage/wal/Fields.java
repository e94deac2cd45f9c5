package io.jarnetes.etcd.storage.wal;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The fields of a protobuf message by their numbers, without a copy of their bytes. */
final class Fields {
    /** Far more than the operations that etcd allows in a transaction. */
    private static final int MOST_FIELDS = 1 << 18;

    private record Field(long id, long number, @Nullable ByteBuffer bytes) {}

    private final List<Field> fields = new ArrayList<>();

    Fields(ByteBuffer message) {
        ByteBuffer rest = message.duplicate();
        while (rest.hasRemaining()) {
            long tag = Proto.varint(rest);
            switch ((int) (tag & 7)) {
                case Proto.VARINT -> fields.add(new Field(tag >> 3, Proto.varint(rest), null));
                case Proto.BYTES -> fields.add(new Field(tag >> 3, 0, Proto.bytes(rest)));
                default -> Proto.skip(rest, (int) (tag & 7));
            }
            if (fields.size() > MOST_FIELDS) {
                throw new Proto.MalformedException("too many fields");
            }
        }
    }

    private @Nullable Field find(int id) {
        for (int i = fields.size() - 1; i >= 0; i--) {
            if (fields.get(i).id() == id) {
                return fields.get(i);
            }
        }
        return null;
    }

    boolean has(int id) {
        return find(id) != null;
    }

    long number(int id) {
        Field field = find(id);
        return field == null ? 0 : field.number();
    }

    MemorySegment bytes(int id) {
        return MemorySegment.ofBuffer(buffer(find(id)));
    }

    Fields message(int id) {
        return new Fields(buffer(find(id)));
    }

    List<Fields> messages(int id) {
        List<Fields> messages = new ArrayList<>();
        for (Field field : fields) {
            if (field.id() == id) {
                messages.add(new Fields(buffer(field)));
            }
        }
        return messages;
    }

    private static ByteBuffer buffer(@Nullable Field field) {
        ByteBuffer bytes = field == null ? null : field.bytes();
        return bytes == null ? ByteBuffer.allocate(0) : bytes;
    }
}
