package io.jarnetes.console.store;

import io.jarnetes.etcd.access.reader.Pair;

/** Receives keys, in no order. */
public interface KeyTaker {
    void add(Pair pair);

    /**
     * Offers several existing keys at once, which saves unpacking them.
     *
     * @param start what they all begin with
     * @param revision of the newest write among them
     * @return false to get them one by one instead
     */
    boolean addAll(String start, int keys, long revision);
}
