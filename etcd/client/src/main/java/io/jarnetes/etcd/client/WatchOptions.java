package io.jarnetes.etcd.client;

import io.jarnetes.etcd.client.kv.RangeOptions;

/**
 * What to watch.
 *
 * @param end as in {@link RangeOptions}
 * @param startRevision the first revision to watch; 0 for future changes only
 * @param progressNotify whether the member reports its revision after a long time without events
 * @param previous whether events have the key's state before the change
 */
public record WatchOptions(
        byte[] key, byte[] end, long startRevision, boolean progressNotify, boolean previous) {

    public WatchOptions(byte[] key, byte[] end, long startRevision, boolean progressNotify) {
        this(key, end, startRevision, progressNotify, false);
    }

    public static WatchOptions key(byte[] key) {
        return new WatchOptions(key, new byte[0], 0, false);
    }

    public static WatchOptions prefix(byte[] prefix) {
        RangeOptions range = RangeOptions.prefix(prefix);
        return new WatchOptions(range.key(), range.end(), 0, false);
    }

    public WatchOptions from(long revision) {
        return new WatchOptions(key, end, revision, progressNotify, previous);
    }

    public WatchOptions withProgressNotify() {
        return new WatchOptions(key, end, startRevision, true, previous);
    }

    public WatchOptions withPrevious() {
        return new WatchOptions(key, end, startRevision, progressNotify, true);
    }
}
