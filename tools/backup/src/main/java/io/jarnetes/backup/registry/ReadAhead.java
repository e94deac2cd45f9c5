package io.jarnetes.backup.registry;

import io.jarnetes.etcd.access.client.ValuePages;
import io.jarnetes.etcd.access.reader.KeyReader;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.ReadException;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads single keys with few requests, for a caller that asks for them in order, and often more
 * than once. What a revision holds never changes, so the answers stay right. For one thread.
 */
public final class ReadAhead {
    private static final long MAX_BYTES = Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 16);
    private static final int MAX_PAGE_KEYS = ValuePages.size(200);
    private static final int USUAL_PAGE_BYTES = 1 << 20;
    private static final int GROWTH = 4;

    /** Roughly what a key costs besides its value, also one that doesn't exist. */
    private static final int ENTRY_BYTES = 400;

    /** As {@link KeyReader#page}. */
    interface Pages {
        List<Pair> read(String prefix, String from, long revision, int limit);
    }

    private record Folder(String prefix, long revision) {}

    /**
     * All keys of a folder between two names.
     *
     * @param last null if the page reaches the folder's end
     */
    private record Page(Map<String, Pair> pairs, @Nullable String last) {
        Page(List<Pair> pairs, @Nullable String last) {
            this(pairs.stream().collect(Collectors.toMap(Pair::key, pair -> pair)), last);
        }

        boolean reaches(String key) {
            return last == null || key.compareTo(last) <= 0;
        }

        long bytes() {
            return ENTRY_BYTES
                    + pairs.values().stream()
                            .mapToLong(pair -> ENTRY_BYTES + pair.valueBytes())
                            .sum();
        }

        /** Pages grow while the caller goes on, as far as the size of the values allows. */
        int nextLimit() {
            int largest = pairs.values().stream().mapToInt(Pair::valueBytes).max().orElse(0);
            int fitting = USUAL_PAGE_BYTES / (ENTRY_BYTES + largest);
            return Math.clamp(
                    Math.min(GROWTH * Math.max(1, pairs.size()), fitting), 1, MAX_PAGE_KEYS);
        }
    }

    private final StoreReader store;
    private final Map<Folder, NavigableMap<String, Page>> folders = new HashMap<>();
    private @Nullable Pages source;
    private long bytes;

    /** Only a running cluster is read ahead; a file needs no requests. */
    public static ReadAhead of(StoreReader store) {
        return new ReadAhead(store, store instanceof KeyReader remote ? remote::page : null);
    }

    ReadAhead(StoreReader store, @Nullable Pages source) {
        this.store = store;
        this.source = source;
    }

    /** Like {@link StoreReader#get}. */
    public @Nullable Pair get(String key, long revision) {
        if (source == null || revision == 0) {
            return store.get(key, revision);
        }
        if (bytes > MAX_BYTES) {
            folders.clear();
            bytes = 0;
        }
        Folder folder = new Folder(key.substring(0, key.lastIndexOf('/') + 1), revision);
        NavigableMap<String, Page> pages = folders.computeIfAbsent(folder, _ -> new TreeMap<>());
        Map.Entry<String, Page> before = pages.floorEntry(key);
        if (before != null && before.getValue().reaches(key)) {
            return before.getValue().pairs().get(key);
        }
        // The first key of a folder may well be the only one that is wanted.
        Page page =
                before == null
                        ? only(key, revision)
                        : read(source, folder, key, before.getValue().nextLimit());
        pages.put(key, page);
        bytes += page.bytes();
        return page.pairs().get(key);
    }

    private Page only(String key, long revision) {
        Pair pair = store.get(key, revision);
        return new Page(pair == null ? List.of() : List.of(pair), key);
    }

    private Page read(Pages pages, Folder folder, String from, int limit) {
        try {
            List<Pair> pairs = pages.read(folder.prefix(), from, folder.revision(), limit);
            return new Page(pairs, pairs.size() < limit ? null : pairs.getLast().key());
        } catch (ReadException e) {
            // The user may have permission for single keys only.
            e.rethrowUnlessDenied();
            source = null;
            return only(from, folder.revision());
        }
    }
}
