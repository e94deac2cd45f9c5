package io.jarnetes.apiserver.server.trace;

import java.util.function.UnaryOperator;

/**
 * Learns what happens to one request; this class itself ignores everything. It is a scoped value,
 * so that the layers between HTTP and etcd needn't pass it on.
 */
public class RequestListener {
    public static final RequestListener NONE = new RequestListener();

    private static final ScopedValue<RequestListener> CURRENT = ScopedValue.newInstance();

    /** The handling of a request. */
    @FunctionalInterface
    public interface Work {
        void run() throws Exception;
    }

    /** The listener of this thread's request, or {@link #NONE}. */
    public static RequestListener current() {
        return CURRENT.orElse(NONE);
    }

    public void run(Work work) throws Exception {
        ScopedValue.where(CURRENT, this)
                .call(() -> {
                    work.run();
                    return this;
                });
    }

    /** Lets work on another thread count for this request. */
    public Runnable inherited(Runnable work) {
        return () -> ScopedValue.where(CURRENT, this).run(work);
    }

    /**
     * Names the user for whom the request is authorized.
     *
     * @param header gives a header's value; empty if the request lacks it
     */
    public void identified(String user, UnaryOperator<String> header, long arrivedNanos) {}

    /** etcd has confirmed a write. */
    public void stored(long sentNanos, long revision) {}

    /** The request is a watch, and is sent an object. */
    public void notified(long revision) {}

    /** The request needs something that is missing here, or only simulated. */
    public void missing(String warning) {}

    /**
     * The request goes on without the answer of a webhook whose Pods are simulated.
     *
     * @param why must not quote the webhook's response, which may contain a Secret's values
     */
    public void skipped(String webhook, String why) {}

    /**
     * The request fails, because it needs a webhook whose Pods are simulated.
     *
     * @param webhook such as "the conversion webhook for Widget"
     */
    public void simulated(String webhook) {}

    /** The call of a webhook with the failure policy Ignore has failed. */
    public void failedOpen(String webhook, String error) {}
}
