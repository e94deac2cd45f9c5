package io.jarnetes.base.probe;

/**
 * Something that a server has done. {@code member} is the name of the member that reports it; other
 * members are given by their IDs, with 0 for nobody.
 */
public sealed interface ProbeEvent {

    /** When it happened, by {@link System#nanoTime}. */
    long nanos();

    /** The role, the term or the known leader has changed. */
    record RoleChanged(long nanos, String member, RaftView.Role role, long term, long leader)
            implements ProbeEvent {}

    record Voted(long nanos, String member, long term, long candidate) implements ProbeEvent {}

    /**
     * A message of raft was handed to the network, or taken from it.
     *
     * @param own the ID of this side
     * @param type upstream's name, such as {@code MsgApp}
     * @param index in MsgApp the index before its entries, in the answer the last one that matches
     */
    record Message(
            long nanos,
            String member,
            boolean sent,
            long own,
            long peer,
            String type,
            long term,
            long index,
            int entries,
            boolean reject)
            implements ProbeEvent {}

    record Proposed(long nanos, String member, long requestId) implements ProbeEvent {}

    /** Entries are on the member's disk; {@code term} is that of the last one. */
    record Appended(long nanos, String member, long first, long last, long term)
            implements ProbeEvent {}

    /** The member has learned that all entries up to this one are committed. */
    record Committed(long nanos, String member, long index) implements ProbeEvent {}

    /**
     * @param nanos when it began, because watchers are served before it ends
     * @param revision the one that the entry has created; 0 if it changed no key
     */
    record Applied(long nanos, String member, long index, long term, long requestId, long revision)
            implements ProbeEvent {}

    /** A member sends a revision to one watcher, which was there before the write. */
    record Delivered(long nanos, String member, long revision) implements ProbeEvent {}

    /** A fault has begun or ended, whoever has asked for that. A stop takes a moment longer. */
    record Fault(long nanos, String member, MemberAction action) implements ProbeEvent {}

    /**
     * A request to the API server.
     *
     * @param user as authenticated, or as impersonated
     * @param command as kubectl names it, such as {@code kubectl scale}; empty for other clients
     * @param session the same for all requests of one run of kubectl; empty for other clients
     */
    record Request(
            long arrivedNanos,
            String user,
            String userAgent,
            String verb,
            String path,
            String command,
            String session) {}

    /** etcd has confirmed a write that the API server sent at {@code sentNanos}. */
    record Stored(long nanos, long sentNanos, long revision, Request request)
            implements ProbeEvent {}

    /** The API server has answered the request whose last write had this revision. */
    record Responded(long nanos, long revision) implements ProbeEvent {}

    /** The API server sends an object to a watch, which may be younger than that revision. */
    record Notified(long nanos, long revision, Request watch) implements ProbeEvent {}
}
