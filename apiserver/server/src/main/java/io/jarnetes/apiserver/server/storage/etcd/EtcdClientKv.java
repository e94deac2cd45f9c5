package io.jarnetes.apiserver.server.storage.etcd;

import io.jarnetes.apiserver.server.trace.RequestListener;
import io.jarnetes.etcd.client.EtcdClient;
import io.jarnetes.etcd.client.EtcdException;
import io.jarnetes.etcd.client.RangeParts;
import io.jarnetes.etcd.client.WatchClient;
import io.jarnetes.etcd.client.WatchListener;
import io.jarnetes.etcd.client.WatchOptions;
import io.jarnetes.etcd.client.kv.Compare;
import io.jarnetes.etcd.client.kv.KeyValue;
import io.jarnetes.etcd.client.kv.Keys;
import io.jarnetes.etcd.client.kv.Op;
import io.jarnetes.etcd.client.kv.OpResult;
import io.jarnetes.etcd.client.kv.RangeOptions;
import io.jarnetes.etcd.rpc.wire.Code;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** {@link EtcdKv} over gRPC. Thread-safe; it doesn't close the client. */
public final class EtcdClientKv implements EtcdKv {

    private final EtcdClient client;
    private final String keyPrefix;
    private final Set<WatchClient.Watch> watches = ConcurrentHashMap.newKeySet();

    /** Whether members can stream ranges; true until one says that it can't. */
    private volatile boolean streams = true;

    public EtcdClientKv(EtcdClient client, String keyPrefix) {
        this.client = client;
        this.keyPrefix = keyPrefix;
    }

    @Override
    public Got get(String key) {
        OpResult.Range range = await(client.kv().range(RangeOptions.key(Keys.utf8(key))));
        return new Got(kvOrNull(range.first()), range.header().revision());
    }

    @Override
    public Page range(String from, String end, long limit, long revision) {
        RangeOptions options =
                RangeOptions.range(Keys.utf8(from), Keys.utf8(end))
                        .withLimit(limit)
                        .atRevision(revision);
        OpResult.Range range = await(client.kv().range(options));
        List<Kv> kvs = range.kvs().stream().map(EtcdClientKv::kv).toList();
        return new Page(kvs, range.more(), range.count(), range.header().revision());
    }

    /**
     * Streams the range, which etcd 3.7 can do. Other versions are read page by page, and so is the
     * rest of a stream that breaks off.
     */
    @Override
    public long scan(String from, String end, long revision, Consumer<Kv> sink) {
        if (!streams) {
            return EtcdKv.super.scan(from, end, revision, sink);
        }
        // The revision must be known before the first part, so that the rest can be read
        // separately.
        long at = revision == 0 ? revision() : revision;
        String next = from;
        RangeOptions options = RangeOptions.range(Keys.utf8(from), Keys.utf8(end)).atRevision(at);
        try (RangeParts parts = client.kv().stream(options)) {
            for (var part = parts.next(); part != null; part = parts.next()) {
                for (KeyValue each : part) {
                    Kv kv = kv(each);
                    sink.accept(kv);
                    next = kv.key() + '\0';
                }
            }
            return at;
        } catch (EtcdException e) {
            streams = e.code() != Code.UNIMPLEMENTED;
        }
        return EtcdKv.super.scan(next, end, at, sink);
    }

    @Override
    public long revision() {
        // No object has the bare prefix as its key, so the response is only a header. A key outside
        // the prefix would be denied if the server's role in etcd covers only its own keys.
        return get(keyPrefix).revision();
    }

    @Override
    public Outcome putIf(String key, byte[] value, long expected, long lease) {
        byte[] name = Keys.utf8(key);
        return conditional(Compare.modRevisionIs(name, expected), Op.put(name, value, lease), name);
    }

    @Override
    public Outcome deleteIf(String key, long expected) {
        byte[] name = Keys.utf8(key);
        return conditional(Compare.modRevisionIs(name, expected), Op.delete(name), name);
    }

    @Override
    public Outcome putIfVersion(String key, byte[] value, long expectedVersion) {
        byte[] name = Keys.utf8(key);
        Compare compare =
                Compare.of(name, Compare.Target.VERSION, Compare.Result.EQUAL, expectedVersion);
        return conditional(compare, Op.put(name, value), name);
    }

    private Outcome conditional(Compare compare, Op write, byte[] name) {
        Op.Txn txn = new Op.Txn(List.of(compare), List.of(write), List.of(Op.get(name)));
        long sentNanos = System.nanoTime();
        OpResult.Txn result = await(client.kv().txn(txn));
        if (result.succeeded()) {
            RequestListener.current().stored(sentNanos, result.header().revision());
        }
        Kv current = null;
        if (!result.succeeded() && result.results().getFirst() instanceof OpResult.Range range) {
            current = kvOrNull(range.first());
        }
        return new Outcome(result.succeeded(), current, result.header().revision());
    }

    @Override
    public long put(String key, byte[] value, long lease) {
        Op.Put put = new Op.Put(Keys.utf8(key), value, lease, false, false, false);
        return await(client.kv().put(put)).header().revision();
    }

    @Override
    public void delete(String key) {
        await(client.kv().delete(Keys.utf8(key)));
    }

    @Override
    public Watch watch(String prefix, long start, Listener listener) {
        WatchOptions options =
                WatchOptions.prefix(Keys.utf8(prefix)).withProgressNotify().from(start);
        WatchClient.Watch watch = client.watch().start(options, new Translator(listener));
        watches.add(watch);
        return () -> {
            watches.remove(watch);
            watch.close();
        };
    }

    @Override
    public Watch watchWithPrevious(String prefix, long start, Listener listener) {
        WatchOptions options = WatchOptions.prefix(Keys.utf8(prefix)).withPrevious().from(start);
        return client.watch().start(options, new Translator(listener))::close;
    }

    @Override
    public void requestProgress() {
        watches.forEach(WatchClient.Watch::requestProgress);
    }

    @Override
    public long grant(long ttlSeconds) {
        return await(client.lease().grant(ttlSeconds, 0)).id();
    }

    @Override
    public void compact(long revision) {
        await(client.kv().compact(revision, false));
    }

    private static <T> T await(CompletableFuture<T> future) {
        try {
            return EtcdClient.await(future);
        } catch (EtcdException e) {
            throw translate(e);
        }
    }

    private static StorageException translate(EtcdException e) {
        String message = inGo(e);
        if (e.isCompacted()) {
            return new StorageException(StorageException.Kind.EXPIRED, message, e);
        }
        StorageException.Kind kind =
                switch (e.code()) {
                    case OUT_OF_RANGE -> StorageException.Kind.TOO_LARGE_REVISION;
                    case DEADLINE_EXCEEDED, CANCELED -> StorageException.Kind.TIMEOUT;
                    case INVALID_ARGUMENT, RESOURCE_EXHAUSTED -> StorageException.Kind.REFUSED;
                    default -> StorageException.Kind.UNAVAILABLE;
                };
        return new StorageException(kind, message, e);
    }

    /** Go's client gives etcd's own errors as they are, and gRPC's with their code. */
    private static String inGo(EtcdException e) {
        String message = String.valueOf(e.getMessage());
        return e.code() == Code.RESOURCE_EXHAUSTED && !message.startsWith("etcdserver:")
                ? "rpc error: code = ResourceExhausted desc = " + message
                : message;
    }

    private static @Nullable Kv kvOrNull(@Nullable KeyValue kv) {
        return kv == null ? null : kv(kv);
    }

    private static Kv kv(KeyValue kv) {
        return new Kv(
                new String(kv.key(), StandardCharsets.UTF_8),
                kv.value(),
                kv.modRevision(),
                kv.createRevision(),
                kv.version());
    }

    /** Translates the client's events to ours. */
    private record Translator(Listener listener) implements WatchListener {

        @Override
        public void onEvents(long revision, List<WatchListener.Event> events) {
            List<EtcdKv.Event> translated =
                    events.stream()
                            .map(e ->
                                    new EtcdKv.Event(
                                            e.deleted(), kv(e.kv()), kvOrNull(e.previous())))
                            .toList();
            // The header's revision can be ahead of the events that a slow watch has received.
            long seen = translated.getLast().kv().modRevision();
            listener.onBatch(new Batch(translated, seen));
        }

        @Override
        public void onProgress(long revision) {
            listener.onBatch(new Batch(List.of(), revision));
        }

        @Override
        public void onClosed(long compactRevision, @Nullable EtcdException reason) {
            if (reason != null) {
                listener.onFailure(translate(reason));
            }
        }
    }
}
