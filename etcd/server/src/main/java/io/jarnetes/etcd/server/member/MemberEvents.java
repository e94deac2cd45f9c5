package io.jarnetes.etcd.server.member;

/** Events that a member's background work reacts to at once. They come on any thread. */
public interface MemberEvents {
    /** Everything of earlier terms is applied, and this member leads. */
    void termBegun();

    /** A watcher that begins in the past was added. */
    void watcherBehind();

    /** Entries were applied, so watchers with full buffers may have fallen behind. */
    void applied();
}
