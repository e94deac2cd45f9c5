package io.jarnetes.etcd.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The test's thread plays the raft thread. */
final class ApplyLoopTest {
    private static final int ENTRIES = 20_000;

    private final Thread raft = Thread.currentThread();
    private final Recorder handler = new Recorder();
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final ApplyLoop loop =
            new ApplyLoop("test-apply", handler, 1, new Supervisor(Log.none(), failure::complete));
    private long index;

    private final class Recorder implements ApplyLoop.Handler {
        private final List<Long> applied = new ArrayList<>();
        private final AtomicInteger onRaftThread = new AtomicInteger();

        @Override
        public void entries(List<Entry> entries) {
            entries.forEach(entry -> applied.add(entry.index()));
            if (Thread.currentThread().equals(raft)) {
                onRaftThread.incrementAndGet();
            }
        }

        @Override
        public void snapshot(Snapshot snapshot) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void settle() {}

        @Override
        public boolean uncommitted() {
            return true;
        }
    }

    @BeforeEach
    void start() {
        loop.start();
    }

    @AfterEach
    void stop() {
        loop.stop();
        assertThat(failure).isNotDone();
    }

    private void commit() {
        loop.entries(List.of(new Entry(EntryType.NORMAL, 1, ++index, Entry.NO_DATA)));
    }

    private List<Long> applied() {
        return loop.ask(() -> List.copyOf(handler.applied)).join();
    }

    @Test
    void entriesAreAppliedInOrderOnTheApplyThread() {
        Random random = new Random(1);
        for (int i = 0; i < ENTRIES; i++) {
            commit();
            if (random.nextInt(8) == 0) {
                loop.ask(() -> true).join();
            }
        }
        assertThat(applied()).isEqualTo(LongStream.rangeClosed(1, index).boxed().toList());
        assertThat(handler.onRaftThread).hasValue(0);
    }

    @Test
    void anEntryWaitsBehindARunningTask() {
        commit();
        long before = index;
        CompletableFuture<Void> release = new CompletableFuture<>();
        CompletableFuture<Integer> seen =
                loop.ask(() -> {
                    release.join();
                    return handler.applied.size();
                });
        commit();
        release.complete(null);
        assertThat(seen.join()).isEqualTo(before);
        assertThat(applied()).endsWith(index);
    }

    @Test
    void nothingIsAppliedAfterTheStop() {
        commit();
        loop.stop();
        commit();
        assertThat(handler.applied).doesNotContain(index);
    }
}
