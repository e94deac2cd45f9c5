package io.jarnetes.apiserver.server.capacity;

import io.jarnetes.apiserver.server.storage.Storage;

/**
 * An amount of stored objects.
 *
 * @param bytes of their JSON, as far as the watch caches hold it
 */
public record Stored(long objects, long bytes) {
    /** Allows for the informers' copies. */
    private static final int COPIES = 6;

    /** For an object's entries in the indexes of etcd's members, caches and queues. */
    private static final int INDEX_BYTES = 1024;

    public static Stored in(Storage storage) {
        return storage.resources().stream()
                .map(Stored::in)
                .reduce(
                        new Stored(0, 0),
                        (a, b) -> new Stored(a.objects + b.objects, a.bytes + b.bytes));
    }

    static Stored in(Storage.Resource resource) {
        return new Stored(resource.lister().count(), resource.lister().bytes());
    }

    /** A generous guess of the heap that they take in a whole control plane. */
    public long weightBytes() {
        return bytes * COPIES + objects * INDEX_BYTES;
    }
}
