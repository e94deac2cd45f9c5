package io.jarnetes.etcd.ctl.etcdctl;

import com.google.protobuf.ByteString;
import io.jarnetes.etcd.ctl.client.Client;
import io.jarnetes.etcd.ctl.client.ClientConfig;
import io.jarnetes.etcd.ctl.client.ClientException;
import io.jarnetes.etcd.ctl.client.ClientLog;
import io.jarnetes.etcd.ctl.client.Watch;
import io.jarnetes.etcd.ctl.etcdctl.session.KeyRange;
import io.jarnetes.etcd.ctl.etcdctl.session.Methods;
import io.jarnetes.etcd.ctl.rpc.Deadline;
import io.jarnetes.etcd.ctl.rpc.RpcException;
import io.jarnetes.etcd.ctl.text.Bytes;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.proto.mvccpb.Event;
import io.jarnetes.etcd.proto.mvccpb.KeyValue;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads keys and their earlier values for commands that aren't etcdctl's own. It connects like
 * etcdctl. All methods throw {@link ClientException} with the cluster's error.
 */
public final class KeyReader implements AutoCloseable {
    /** How many keys one request reads. */
    private static final int PAGE = 500;

    private static final long PROGRESS_REQUEST_NANOS = 20_000_000;

    /**
     * Members before 3.5.8 may report progress before they have read a key's history, which they do
     * every 100 ms. So an empty history is accepted only after this time.
     */
    private static final long CATCH_UP_NANOS = 300_000_000;

    private final Client client;
    private final Duration timeout;

    /**
     * A key after one write.
     *
     * @param created the revision at which the key was created in this lifetime
     * @param revision the revision of this write
     * @param version how many writes there were since {@code created}; 0 for a deletion
     * @param lease 0 for none
     */
    public record Written(
            String key, byte[] value, long created, long revision, long version, long lease) {

        private static Written of(KeyValue kv) {
            return new Written(
                    kv.getKey().toStringUtf8(),
                    kv.getValue().toByteArray(),
                    kv.getCreateRevision(),
                    kv.getModRevision(),
                    kv.getVersion(),
                    kv.getLease());
        }

        public boolean deleted() {
            return version == 0;
        }
    }

    /**
     * A key at one moment.
     *
     * @param revision the store's present revision
     * @param found null if the key doesn't exist
     */
    public record State(long revision, @Nullable Written found) {}

    /** The configuration's dial time-out is also the time-out for each response. */
    public KeyReader(ClientConfig config) {
        timeout = config.dialTimeout();
        // Don't log retries; the last failure is thrown.
        client = new Client(config, new ClientLog(OutputStream.nullOutputStream(), false, ""));
    }

    /**
     * @param revision the revision to read at; 0 for the current one
     */
    public State get(String key, long revision) {
        RangeResponse answer =
                range(
                        RangeRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8(key))
                                .setRevision(revision));
        return new State(
                answer.getHeader().getRevision(),
                answer.getKvsCount() == 0 ? null : Written.of(answer.getKvs(0)));
    }

    /** Passes all keys with this prefix to {@code taker}, in order and at one revision. */
    public void each(String prefix, boolean keysOnly, Consumer<Written> taker) {
        KeyRange keys = KeyRange.prefix(Bytes.of(prefix));
        RangeRequest.Builder request =
                RangeRequest.newBuilder()
                        .setKey(keys.keyBytes())
                        .setRangeEnd(keys.endBytes())
                        .setKeysOnly(keysOnly)
                        .setLimit(PAGE);
        RangeResponse answer = range(request);
        answer.getKvsList().forEach(kv -> taker.accept(Written.of(kv)));
        request.setRevision(answer.getHeader().getRevision());
        while (answer.getMore()) {
            ByteString last = answer.getKvs(answer.getKvsCount() - 1).getKey();
            answer = range(request.setKey(last.concat(ByteString.copyFrom(new byte[1]))));
            answer.getKvsList().forEach(kv -> taker.accept(Written.of(kv)));
        }
    }

    private RangeResponse range(RangeRequest.Builder request) {
        return client.call(Methods.range(), request.build(), Deadline.forServer(timeout));
    }

    /**
     * All writes of a key that the cluster still has, including deletions, oldest first. If older
     * ones are compacted, the first write is the one that the compaction kept; its version tells
     * how many there were.
     */
    public List<Written> history(String key) {
        State now = get(key, 0);
        List<Written> writes = new ArrayList<>();
        long compacted = events(key, 1, now, writes);
        while (compacted > 0) {
            writes.clear();
            // Another compaction may happen in the meantime.
            long next = events(key, compacted + 1, now, writes);
            if (next == 0) {
                Written kept = get(key, compacted).found();
                if (kept != null) {
                    writes.addFirst(kept);
                }
            }
            compacted = next;
        }
        return writes;
    }

    /**
     * Reads events up to {@code now}.
     *
     * @return 0, or the compact revision if {@code from} is older than that
     */
    private long events(String key, long from, State now, List<Written> writes) {
        if (from > now.revision()) {
            return 0;
        }
        long last = now.found() == null ? 0 : now.found().revision();
        WatchCreateRequest request =
                WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setStartRevision(from)
                        .build();
        try (Watch watch = new Watch(client, request)) {
            Thread requests = Thread.ofVirtual().start(() -> requestProgress(watch));
            try {
                long seen = from - 1;
                long settled = System.nanoTime() + CATCH_UP_NANOS;
                while (true) {
                    WatchResponse response = watch.next();
                    if (response.getCompactRevision() > 0) {
                        return response.getCompactRevision();
                    }
                    for (Event event : response.getEventsList()) {
                        writes.add(Written.of(event.getKv()));
                        seen = event.getKv().getModRevision();
                    }
                    boolean idle = response.getEventsCount() == 0;
                    boolean gone =
                            writes.isEmpty()
                                    ? System.nanoTime() - settled > 0
                                    : writes.getLast().deleted();
                    if (last > 0 ? seen >= last : idle && gone) {
                        return 0;
                    }
                }
            } finally {
                requests.interrupt();
            }
        }
    }

    /**
     * Repeats progress requests, because a watch gets a report only if it asks after it has caught
     * up.
     */
    private void requestProgress(Watch watch) {
        long end = System.nanoTime() + timeout.toNanos();
        while (!Thread.interrupted()) {
            try {
                watch.requestProgress();
            } catch (RpcException e) {
                // The watch continues on another member.
            }
            if (System.nanoTime() > end) {
                watch.close();
                return;
            }
            LockSupport.parkNanos(PROGRESS_REQUEST_NANOS);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
