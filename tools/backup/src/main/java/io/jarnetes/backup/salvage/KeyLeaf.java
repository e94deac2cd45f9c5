package io.jarnetes.backup.salvage;

import io.jarnetes.etcd.storage.backend.BadPairException;
import io.jarnetes.etcd.storage.bbolt.PageSalvage.Item;
import io.jarnetes.etcd.storage.bbolt.PageSalvage.Leaf;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValueCodec;
import io.jarnetes.etcd.storage.mvcc.kv.Revision;
import io.jarnetes.etcd.storage.mvcc.kv.StoredKeyValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The elements of a leaf that are writes of etcd's bucket {@code key}.
 *
 * @param whole whether all elements of the leaf are such writes
 */
record KeyLeaf(List<KeyLeaf.Write> writes, boolean whole) {
    private static final int SECTOR_BYTES = 512;

    /**
     * @param suspect whether a part of the value may have been overwritten
     */
    record Write(long revision, boolean deletion, StoredKeyValue pair, boolean suspect) {
        /** Whether this is the empty mark that {@code --bump-revision} leaves. */
        boolean isBump() {
            return pair.bytes().byteSize() == 0;
        }
    }

    static KeyLeaf of(Leaf leaf) {
        List<Write> writes = new ArrayList<>();
        boolean nextBroken = false;
        boolean ordered = true;
        for (Item item : leaf.items().reversed()) {
            // If the next element is damaged, the damage may have begun in this one.
            long end = item.value().address() + item.value().byteSize();
            Write write = write(item, item.suspect() || (nextBroken && end % SECTOR_BYTES != 0));
            nextBroken = write == null;
            if (write != null) {
                ordered &= writes.isEmpty() || write.revision() <= writes.getLast().revision();
                writes.add(write);
            }
        }
        // A value repeats its revision after its key, which confirms both. A tombstone doesn't.
        boolean misplaced = !ordered;
        writes.removeIf(write -> write.deletion() && (misplaced || write.suspect()));
        return new KeyLeaf(writes.reversed(), leaf.whole() && writes.size() == leaf.items().size());
    }

    private static @Nullable Write write(Item item, boolean suspect) {
        long keyBytes = item.key().byteSize();
        if (item.bucket() || keyBytes < Revision.BYTES || keyBytes > Revision.BYTES + 1) {
            return null;
        }
        try {
            byte[] key = Slices.bytes(item.key());
            long revision = plausible(Revision.decode(key).main());
            StoredKeyValue pair = KeyValueCodec.read(item.value());
            boolean deletion = Revision.isTombstone(key);
            boolean fits =
                    deletion
                            ? pair.version() == 0
                            : pair.modRevision() == revision
                                    && pair.version() > 0
                                    && pair.createRevision() > 0
                                    && pair.createRevision() <= revision;
            Write write =
                    new Write(
                            revision,
                            deletion,
                            pair,
                            suspect
                                    || !KeyValueCodec.isExact(pair)
                                    || Garbage.isInside(pair.value()));
            boolean valid = write.isBump() ? !deletion : fits && pair.key().byteSize() > 0;
            return valid && revision > 0 ? write : null;
        } catch (BadPairException _) {
            return null;
        }
    }

    /**
     * @throws BadPairException if no revision or index can be this number
     */
    static long plausible(long number) {
        if (number < 0 || number >= Ranges.END) {
            throw new BadPairException("is out of range");
        }
        return number;
    }
}
