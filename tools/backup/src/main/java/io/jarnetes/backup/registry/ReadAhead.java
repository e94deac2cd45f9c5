package io.jarnetes.backup.registry;

import io.jarnetes.etcd.access.reader.KeyReader;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.ReadException;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads single keys with few requests, for a caller that asks for them in order, and often more
 * than once. What a revision holds never changes, so the answers stay right. For one thread.
 */
public final class ReadAhead {
    private static final long MAX_BYTES = 32 << 20;
    private static final long MAX_RUN_BYTES = 2 << 20;

    /** Roughly what a key costs besides its value, also one that doesn't exist. */
    private static final int ENTRY_BYTES = 400;

    private record Folder(String prefix, long revision) {}

    /** All keys of a folder from a first one, up to {@link #last}. */
    private static final class Run {
        final Map<String, Pair> pairs = new HashMap<>();
        long bytes = ENTRY_BYTES;

        /** Null if the run reaches the folder's end. */
        @Nullable String last;

        boolean reaches(String key) {
            return last == null || key.compareTo(last) <= 0;
        }

        void add(Pair pair) {
            pairs.put(pair.key(), pair);
            bytes += ENTRY_BYTES + pair.valueBytes();
        }
    }

    private final StoreReader store;
    private final Map<Folder, NavigableMap<String, Run>> folders = new HashMap<>();
    private long bytes;
    private boolean pays;

    /** Only a running cluster is read ahead; a file needs no requests. */
    public static ReadAhead of(StoreReader store) {
        return new ReadAhead(store, store instanceof KeyReader);
    }

    ReadAhead(StoreReader store, boolean pays) {
        this.store = store;
        this.pays = pays;
    }

    /** Like {@link StoreReader#get}. */
    public @Nullable Pair get(String key, long revision) {
        if (!pays || revision == 0) {
            return store.get(key, revision);
        }
        if (bytes > MAX_BYTES) {
            folders.clear();
            bytes = 0;
        }
        Folder folder = new Folder(key.substring(0, key.lastIndexOf('/') + 1), revision);
        NavigableMap<String, Run> runs = folders.computeIfAbsent(folder, _ -> new TreeMap<>());
        Map.Entry<String, Run> before = runs.floorEntry(key);
        if (before != null && before.getValue().reaches(key)) {
            return before.getValue().pairs.get(key);
        }
        // The first key of a folder may well be the only one that is wanted.
        Run run = before == null ? only(key, revision) : from(key, folder);
        runs.put(key, run);
        bytes += run.bytes;
        return run.pairs.get(key);
    }

    private Run only(String key, long revision) {
        Run run = new Run();
        run.last = key;
        Pair pair = store.get(key, revision);
        if (pair != null) {
            run.add(pair);
        }
        return run;
    }

    private Run from(String key, Folder folder) {
        Run run = new Run();
        try {
            store.values(
                    folder.prefix(),
                    key,
                    folder.revision(),
                    pair -> {
                        run.add(pair);
                        run.last = run.bytes < MAX_RUN_BYTES ? null : pair.key();
                        return run.last == null;
                    });
            return run;
        } catch (ReadException e) {
            // The user may have the right to single keys only.
            e.rethrowUnlessDenied();
            pays = false;
            return only(key, folder.revision());
        }
    }
}
