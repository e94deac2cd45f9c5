package io.jarnetes.apiserver.server.endpoints.encoding;

import io.jarnetes.apiserver.server.storage.Listing;
import io.jarnetes.apiserver.server.storage.StoredObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A list or Table in JSON, of which only a few items are in memory at a time. They are encoded as a
 * list of their own, which differs from the empty list only between the brackets.
 *
 * @param listing isn't empty
 */
record StreamedList(Listing listing, Function<Listing, byte[]> encoder) implements Body {
    private static final int BATCH_BYTES = 256 * 1024;

    /** The largest object, its tree and its encodings. */
    static final long MEMORY_BYTES = 16 << 20;

    @Override
    public void writeTo(Consumer<byte[]> out) {
        byte[] empty = encode(List.of());
        int open = -1;
        List<StoredObject> batch = new ArrayList<>();
        long bytes = 0;
        int left = listing.items().size();
        for (StoredObject item : listing.items()) {
            batch.add(item);
            bytes += item.json().length;
            if (--left == 0 || bytes >= BATCH_BYTES) {
                byte[] whole = encode(batch);
                if (open < 0) {
                    open = Arrays.mismatch(empty, whole);
                    out.accept(Arrays.copyOf(empty, open));
                }
                int close = whole.length - (empty.length - open);
                whole[close] = (byte) (left == 0 ? ']' : ',');
                out.accept(Arrays.copyOfRange(whole, open, left == 0 ? whole.length : close + 1));
                batch.clear();
                bytes = 0;
            }
        }
    }

    private byte[] encode(List<StoredObject> items) {
        return encoder.apply(listing.withItems(items));
    }
}
