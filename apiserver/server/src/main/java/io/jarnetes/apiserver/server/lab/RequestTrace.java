package io.jarnetes.apiserver.server.lab;

import io.jarnetes.base.probe.ProbeEvent;
import io.jarnetes.base.probe.Tap;
import org.jspecify.annotations.Nullable;

/**
 * Tells the tap what one request stores and is sent. It is a scoped value, so that the layers
 * between HTTP and etcd needn't pass it on; outside of {@link #run}, the static methods do nothing.
 */
public final class RequestTrace {
    private static final ScopedValue<RequestTrace> CURRENT = ScopedValue.newInstance();

    /** Clients choose these texts, and the listener keeps thousands of them. */
    private static final int MAX_TEXT_CHARS = 256;

    private final Tap tap;
    private final ProbeEvent.Request request;
    private long lastRevision;

    /** The handling of a request. */
    @FunctionalInterface
    public interface Work {
        void run() throws Exception;
    }

    public RequestTrace(
            Tap tap, long arrivedNanos, String user, String userAgent, String verb, String path) {
        this.tap = tap;
        this.request =
                new ProbeEvent.Request(arrivedNanos, cut(user), cut(userAgent), verb, cut(path));
    }

    private static String cut(String text) {
        return text.length() <= MAX_TEXT_CHARS ? text : text.substring(0, MAX_TEXT_CHARS) + "…";
    }

    public void run(Work work) throws Exception {
        ScopedValue.where(CURRENT, this)
                .call(() -> {
                    work.run();
                    return this;
                });
        if (lastRevision != 0) {
            tap.emit(new ProbeEvent.Responded(System.nanoTime(), lastRevision));
        }
    }

    /** etcd has confirmed a write of this thread's request. */
    public static void stored(long sentNanos, long revision) {
        RequestRecorder.stored(revision);
        RequestTrace trace = observed();
        if (trace != null) {
            trace.lastRevision = revision;
            trace.tap.emit(
                    new ProbeEvent.Stored(System.nanoTime(), sentNanos, revision, trace.request));
        }
    }

    /** This thread's watch is sent an object. */
    public static void notified(long revision) {
        RequestTrace trace = observed();
        if (trace != null) {
            trace.tap.emit(new ProbeEvent.Notified(System.nanoTime(), revision, trace.request));
        }
    }

    private static @Nullable RequestTrace observed() {
        return CURRENT.isBound() && CURRENT.get().tap.isOn() ? CURRENT.get() : null;
    }
}
