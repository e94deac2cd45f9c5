package io.jarnetes.etcd.client;

/** The service Watch. */
public final class WatchClient {
    private final Calls calls;

    WatchClient(Calls calls) {
        this.calls = calls;
    }

    /** Starts a watch on its own stream, which is reopened whenever it breaks. */
    public Watch start(WatchOptions options, WatchListener listener) {
        ResumingWatch session = new ResumingWatch(calls, options, listener);
        session.start();
        return session;
    }

    /** A running watch. */
    public interface Watch extends AutoCloseable {
        /**
         * Asks for {@link WatchListener#onProgress}; no answer comes until the watch has caught up.
         */
        void requestProgress();

        /**
         * Ends the watch; {@link WatchListener#onClosed} follows. May be called more than once and
         * on any thread.
         */
        @Override
        void close();
    }
}
