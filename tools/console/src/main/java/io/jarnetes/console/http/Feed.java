package io.jarnetes.console.http;

import org.jspecify.annotations.Nullable;

/**
 * One kind of events for one tab. It is polled only as fast as the tab reads, and nothing is queued
 * for it: a feed remembers its position, and folds what has happened since into one event.
 */
@FunctionalInterface
public interface Feed extends AutoCloseable {
    /** What is new since the last call, to be sent as JSON; null for nothing. Must not block. */
    @Nullable Object poll();

    /** The tab has gone. */
    @Override
    default void close() {}
}
