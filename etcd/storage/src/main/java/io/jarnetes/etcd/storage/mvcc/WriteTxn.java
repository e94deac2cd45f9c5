package io.jarnetes.etcd.storage.mvcc;

import io.jarnetes.etcd.storage.mvcc.kv.KeyRange;

/**
 * The changes of one request. They share one main revision, and each has its own sub-revision.
 * Ranges that are read through the transaction see its changes. Only the apply thread opens one,
 * one at a time, and only after all checks that may refuse the request: there is no rollback.
 * {@link #close} makes all changes visible together and notifies the watchers.
 */
public interface WriteTxn extends ReadTxn {
    /**
     * Stores a value.
     *
     * @param lease the lease to attach the key to, 0 for none; must be known to the lessor
     * @return the main revision of the change
     */
    long put(byte[] key, byte[] value, long lease);

    /** Deletes the keys of a range, in key order. */
    DeleteResult deleteRange(KeyRange range);
}
