package io.jarnetes.testhost.reset;

import io.jarnetes.cluster.state.Event;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import io.jarnetes.etcd.client.EtcdException;
import io.jarnetes.etcd.client.WatchListener;
import io.jarnetes.etcd.rpc.wire.Code;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Watches every write below {@code /registry}, to find out when nobody writes. This is all that a
 * reset knows of writers other than its {@link Activities}.
 */
final class RegistryChanges implements WatchListener {

    private static final long ASK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Controllers react to a change within a few milliseconds. */
    private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final long LONGEST_QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition heard = lock.newCondition();
    private long delivered;
    private long lastWrite;
    private volatile String lastKey = "";
    private @Nullable EtcdException failure;

    /**
     * Waits until nothing has been written for a while. That time begins when all writes up to a
     * revision have been received.
     *
     * @param ask requests a progress notification from etcd
     * @param limit the longest time without a change on the way to that revision
     * @return false as soon as there is a write after the revision
     */
    boolean quietAfter(long revision, long asked, Runnable ask, Duration limit) {
        lock.lock();
        try {
            ProgressTimeout timeout = new ProgressTimeout(limit, () -> delivered);
            while (delivered < revision && failure == null) {
                ask.run();
                if (heard.awaitNanos(ASK_NANOS) <= 0 && timeout.exhausted()) {
                    throw new UserException(
                            "etcd didn't report its latest changes within %d s; see its logs"
                                    .formatted(timeout.waited().toSeconds()));
                }
            }
            // If etcd took long to answer, the machine is busy, and controllers need longer to
            // react, too.
            long left = Math.clamp(System.nanoTime() - asked, QUIET_NANOS, LONGEST_QUIET_NANOS);
            while (lastWrite <= revision && failure == null && left > 0) {
                left = heard.awaitNanos(left);
            }
            if (failure != null) {
                throw failure;
            }
            return lastWrite <= revision;
        } catch (InterruptedException e) {
            throw interrupted(e);
        } finally {
            lock.unlock();
        }
    }

    private static UserException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new UserException("interrupted while waiting for etcd", e);
    }

    /** The key that was written last, for error messages. */
    String lastKey() {
        return lastKey;
    }

    @Override
    public void onEvents(long revision, List<Event> events) {
        lock.lock();
        try {
            for (Event event : events) {
                delivered = Math.max(delivered, event.kv().modRevision());
                if (Restoration.covers(event.kv().key())) {
                    lastWrite = Math.max(lastWrite, event.kv().modRevision());
                    lastKey = new String(event.kv().key(), StandardCharsets.UTF_8);
                }
            }
            heard.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void onProgress(long revision) {
        lock.lock();
        try {
            delivered = Math.max(delivered, revision);
            heard.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void onClosed(long compactRevision, @Nullable EtcdException reason) {
        lock.lock();
        try {
            failure =
                    reason == null
                            ? new EtcdException(Code.CANCELED, "the watch was closed")
                            : reason;
            heard.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
