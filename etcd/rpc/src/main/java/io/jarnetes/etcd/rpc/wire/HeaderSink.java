package io.jarnetes.etcd.rpc.wire;

/** Gets the headers while they are decoded, which saves building a map for each block. */
public interface HeaderSink {
    /** A new block begins. */
    void clear();

    /** Most headers come from HPACK's tables, where the decoder keeps their strings. */
    void add(CharSequence name, CharSequence value);
}
