package io.jarnetes.apiserver.server.endpoints.encoding;

import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.server.storage.StoredObject;
import java.util.List;

/** Estimates the memory that the response to a list takes beside its stored objects. */
final class ListMemory {

    /** For the parts that are on their way, and for gzip. */
    private static final int STREAM_BYTES = 256 * 1024;

    /** An item's entries in {@link Pieces}. */
    private static final int ITEM_BYTES = 100;

    /** A tree and its encoding take this many times the size of the JSON. */
    private static final int TREE_FACTOR = 6;

    /** A list is copied as a whole only up to this part of the heap. */
    private static final int HEAP_PART = 8;

    private ListMemory() {}

    static boolean tooLargeToCopy(List<StoredObject> items) {
        return bytes(items) > Runtime.getRuntime().maxMemory() / HEAP_PART;
    }

    /** Whether the items' trees would take more memory than streaming them. */
    static boolean tooLargeToParse(List<StoredObject> items) {
        return TREE_FACTOR * bytes(items) > StreamedList.MEMORY_BYTES;
    }

    private static long bytes(List<StoredObject> items) {
        return items.stream().mapToLong(each -> each.json().length).sum();
    }

    static long estimate(List<StoredObject> items, Accepted.Form form, MediaType type) {
        long all = 0;
        long largest = 0;
        for (StoredObject item : items) {
            all += item.json().length;
            largest = Math.max(largest, item.json().length);
        }
        long copies =
                switch (type) {
                    case JSON -> 0;
                    case YAML -> TREE_FACTOR * largest;
                    case PROTOBUF -> all;
                };
        return Math.min(all, STREAM_BYTES)
                + (long) ITEM_BYTES * items.size()
                + (form == Accepted.Form.OBJECT ? copies : TREE_FACTOR * all);
    }
}
