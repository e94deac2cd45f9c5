package io.jarnetes.apiserver.server.storage;

import io.jarnetes.base.metrics.QueueMetrics;
import java.time.Duration;
import java.util.List;

/** A running watch. One thread reads it; any thread may close it. */
public interface ObjectWatch extends AutoCloseable {

    /**
     * All pending events; if there are none, it waits for the first one.
     *
     * @return an empty list after the time-out, or when the watch is closed
     */
    List<WatchEvent> next(Duration timeout) throws InterruptedException;

    /**
     * The last bookmark of a watch. It is empty if the watch didn't ask for bookmarks, or hasn't
     * delivered its initial events yet.
     */
    List<WatchEvent> lastBookmark();

    /** Reports the changes that wait for the reader from now on as the items of a work queue. */
    default void measure(QueueMetrics metrics) {}

    /** Whether no more events will come; those in the queue can still be read. */
    boolean ended();

    @Override
    void close();
}
