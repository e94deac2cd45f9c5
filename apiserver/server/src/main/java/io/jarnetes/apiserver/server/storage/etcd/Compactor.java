package io.jarnetes.apiserver.server.storage.etcd;

import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.LongConsumer;

/**
 * Compacts etcd's history every few minutes. Several API servers, upstream's among them, take turns
 * by the version of the key {@code compact_rev_key}: the one that increments it compacts to the
 * revision that was current one interval ago, and the others wait another interval. The key's value
 * is the revision that its last writer compacted to.
 */
public final class Compactor implements AutoCloseable {

    static final String KEY = "compact_rev_key";

    private final EtcdKv kv;
    private final Duration interval;
    private final LongConsumer compacted;
    private final Log log;
    private final Thread thread;
    private long version;
    private long target;

    /**
     * @param interval {@code --etcd-compaction-interval}; must be positive
     * @param compacted receives the revision before which there is no history any more, whoever
     *     compacted it
     */
    public Compactor(
            EtcdKv kv, Duration interval, LongConsumer compacted, Supervisor supervisor, Log log) {
        this.kv = kv;
        this.interval = interval;
        this.compacted = compacted;
        this.log = log;
        this.thread =
                Thread.ofVirtual().name("etcd-compactor").unstarted(supervisor.vital(this::run));
    }

    public void start() {
        thread.start();
    }

    private void run() {
        while (true) {
            try {
                Thread.sleep(interval);
                turn();
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                log.error("etcd: compact failed", "err", e.getMessage());
            }
        }
    }

    /** The work of one interval. The first turn never compacts, because it has no target yet. */
    void turn() {
        EtcdKv.Outcome outcome = kv.putIfVersion(KEY, text(target), version);
        if (!outcome.succeeded()) {
            EtcdKv.Kv other = outcome.current();
            version = other == null ? 0 : other.version();
            target = outcome.revision();
            if (other != null) {
                compacted.accept(revision(other.value()));
            }
            return;
        }
        long old = target;
        version++;
        target = outcome.revision();
        if (old > 0) {
            kv.compact(old);
            log.debug("etcd: compacted", "revision", old);
            compacted.accept(old);
        }
    }

    /** Tells all compactors of a compaction out of turn, and returns a new revision for it. */
    public static long announce(EtcdKv kv) {
        return kv.put(KEY, text(kv.revision()), 0);
    }

    private static byte[] text(long revision) {
        return Long.toString(revision).getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * The revision in the key; 0 if the value isn't a number, because an odd value must not stop
     * the compaction.
     */
    private static long revision(byte[] value) {
        try {
            return Long.parseLong(new String(value, StandardCharsets.US_ASCII));
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
