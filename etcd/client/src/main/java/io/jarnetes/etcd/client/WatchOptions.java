package io.jarnetes.etcd.client;

import io.jarnetes.etcd.client.kv.RangeOptions;

/**
 * What to watch.
 *
 * @param end as in {@link RangeOptions}
 * @param startRevision the first revision to watch; 0 for future changes only
 * @param progressNotify whether the member reports its revision after a long time without events
 */
public record WatchOptions(byte[] key, byte[] end, long startRevision, boolean progressNotify) {

    public static WatchOptions key(byte[] key) {
        return new WatchOptions(key, new byte[0], 0, false);
    }

    public static WatchOptions prefix(byte[] prefix) {
        RangeOptions range = RangeOptions.prefix(prefix);
        return new WatchOptions(range.key(), range.end(), 0, false);
    }

    public WatchOptions from(long revision) {
        return new WatchOptions(key, end, revision, progressNotify);
    }

    public WatchOptions withProgressNotify() {
        return new WatchOptions(key, end, startRevision, true);
    }
}
