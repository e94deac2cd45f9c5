package io.jarnetes.apiserver.server.trace;

/**
 * How long one request has waited for things that the cluster's operator set up: flow control's
 * queues and admission webhooks. The server's latency objective leaves this time out. It is a
 * scoped value, like {@link RequestListener}, and only the request's own thread counts.
 */
public final class WaitTime {
    private static final ScopedValue<WaitTime> CURRENT = ScopedValue.newInstance();

    private long nanos;

    /** Runs work whose calls of {@link #waitedSince} count for this request. */
    public void run(RequestListener.Work work) throws Exception {
        ScopedValue.where(CURRENT, this)
                .call(() -> {
                    work.run();
                    return this;
                });
    }

    /** This thread's request, if it has one, has waited since this {@link System#nanoTime}. */
    public static void waitedSince(long startNanos) {
        if (CURRENT.isBound()) {
            CURRENT.get().nanos += System.nanoTime() - startNanos;
        }
    }

    public long nanos() {
        return nanos;
    }
}
