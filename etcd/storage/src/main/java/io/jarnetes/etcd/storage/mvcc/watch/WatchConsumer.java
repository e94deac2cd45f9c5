package io.jarnetes.etcd.storage.mvcc.watch;

/** Receives a watch stream's responses. */
@FunctionalInterface
public interface WatchConsumer {
    /**
     * Takes a response, or refuses it because there is no room now; a refused one is offered again
     * by {@code Mvcc.syncVictims}, or read again if it is large, ahead of later ones of the same
     * watcher. Called under the watchers' lock, by the apply thread among others: must not block
     * and not call the store.
     *
     * @return whether it was taken
     */
    boolean offer(WatchResponse response);

    /**
     * Whether it is worth reading past events for this consumer now. Called like {@link #offer}.
     */
    default boolean hasRoom() {
        return true;
    }
}
