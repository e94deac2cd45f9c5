package io.jarnetes.etcd.access.reader;

import org.jspecify.annotations.Nullable;

/**
 * One write of one key.
 *
 * @param before null if the key didn't exist, or if that revision is compacted
 */
public record KeyChange(@Nullable Pair before, Pair after) {

    public long valueBytes() {
        return (long) after.valueBytes() + (before == null ? 0 : before.valueBytes());
    }

    public KeyChange withoutValues() {
        return new KeyChange(before == null ? null : before.withoutValue(), after.withoutValue());
    }
}
