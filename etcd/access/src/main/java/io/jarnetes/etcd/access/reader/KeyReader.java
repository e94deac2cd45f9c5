package io.jarnetes.etcd.access.reader;

import com.google.protobuf.MessageLite;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.ClientLog;
import io.jarnetes.etcd.access.client.CurrentMember;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.access.client.Methods;
import io.jarnetes.etcd.access.client.Watch;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.access.rpc.RpcException;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.proto.mvccpb.Event;
import io.jarnetes.etcd.storage.mvcc.kv.MvccException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Reads a cluster for a command that soon ends. It uses the {@link CurrentMember}, and its reads
 * are linearizable, so they show what the previous command wrote, unless it says otherwise.
 */
public final class KeyReader extends RemoteReader {
    private static final long PROGRESS_REQUEST_NANOS = 20_000_000;

    /**
     * Members before 3.5.8 may report progress before they have read a key's history, which they do
     * every 100 ms. So an empty history is accepted only after this time.
     */
    private static final long CATCH_UP_NANOS = 300_000_000;

    private final Client client;
    private final Duration timeout;
    private final Optional<String> unconfirmed;

    /**
     * The configuration's dial time-out is also the time-out for each response.
     *
     * @throws ReadException if there are several members, and none can answer
     */
    public KeyReader(ClientConfig config) {
        this(
                config,
                config.endpoints().size() == 1 ? connect(config) : result(search(config)),
                Optional.empty());
    }

    private KeyReader(ClientConfig config, Client client, Optional<String> unconfirmed) {
        this.timeout = config.dialTimeout();
        this.client = client;
        this.unconfirmed = unconfirmed;
    }

    /**
     * Like the constructor, but without a leader it reads the member that knows most.
     *
     * @throws ReadException if no member can answer
     */
    public static KeyReader evenWithoutQuorum(ClientConfig config) {
        config.checkFiles();
        CompletableFuture<Client> search = search(config);
        Optional<String> alone = Leaderless.instead(search, config);
        return new KeyReader(
                config,
                alone.map(url -> connect(config.withEndpoints(List.of(url))))
                        .orElseGet(() -> result(search)),
                alone);
    }

    /** The endpoint that is read, if no quorum confirms that it has the latest writes. */
    public Optional<String> unconfirmed() {
        return unconfirmed;
    }

    private static Client connect(ClientConfig config) {
        try {
            // Don't log retries; the last failure is thrown.
            return new Client(config, new ClientLog(OutputStream.nullOutputStream(), false, ""));
        } catch (ClientException e) {
            throw new ReadException(e.explanation());
        }
    }

    private static CompletableFuture<Client> search(ClientConfig config) {
        List<ClientConfig> members =
                config.endpoints().stream().map(url -> config.withEndpoints(List.of(url))).toList();
        return CurrentMember.first(members, KeyReader::connectIfCurrent, Client::close);
    }

    private static Client result(CompletableFuture<Client> search) {
        try {
            return search.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private static Client connectIfCurrent(ClientConfig member) {
        Client client = connect(member);
        try {
            CurrentMember.check(client, Deadline.forServer(member.dialTimeout()));
            return client;
        } catch (ClientException e) {
            client.close();
            throw new ReadException(e.explanation());
        }
    }

    @Override
    <R> R call(Method<R> method, MessageLite request) {
        try {
            return client.call(method, request, Deadline.forServer(timeout));
        } catch (ClientException e) {
            throw new ReadException(e.text());
        }
    }

    @Override
    RangeResponse range(RangeRequest.Builder request) {
        return call(Methods.range(), request.setSerializable(unconfirmed.isPresent()).build());
    }

    /** The first keys of {@link #values}, in one request. */
    public List<Pair> page(String prefix, String from, long revision, int limit) {
        return range(valuesFrom(prefix, from, revision).setLimit(limit)).getKvsList().stream()
                .map(kv -> PolledMember.pair(kv, true))
                .toList();
    }

    @Override
    public Position position() {
        ResponseHeader header =
                range(PolledMember.range(PolledMember.FIRST_KEY, 0).setCountOnly(true)).getHeader();
        return new Position(header.getClusterId(), header.getRevision(), unconfirmed.isEmpty());
    }

    @Override
    public Changes changes(long from) {
        try {
            return new MemberChanges(
                    client.stream(
                            "Watch/Watch",
                            unconfirmed.isEmpty(),
                            Deadline.in(timeout),
                            Deadline.NEVER),
                    from,
                    () -> true,
                    _ -> {});
        } catch (ClientException e) {
            throw new ReadException(e.text());
        }
    }

    /** Watches only this key, which is quicker and needs no right to read others. */
    @Override
    public void history(String key, Consumer<Pair> taker) {
        if (unconfirmed.isPresent()) {
            // A watch that can resume needs a leader.
            super.history(key, taker);
            return;
        }
        RangeResponse now = range(PolledMember.range(key, 0).setKeysOnly(true));
        long compacted = events(key, 1, now, taker);
        if (compacted > 0) {
            Pair kept = get(key, compacted);
            if (kept != null) {
                taker.accept(kept);
            }
            if (events(key, compacted + 1, now, taker) > 0) {
                throw new ReadException(MvccException.Code.COMPACTED.text());
            }
        }
    }

    /**
     * Reads events up to {@code now}.
     *
     * @return 0, or the compact revision if {@code from} is older than that
     */
    private long events(String key, long from, RangeResponse now, Consumer<Pair> taker) {
        if (from > now.getHeader().getRevision()) {
            return 0;
        }
        long last = now.getKvsCount() == 0 ? 0 : now.getKvs(0).getModRevision();
        WatchCreateRequest request =
                WatchCreateRequest.newBuilder()
                        .setKey(Bytes.raw(key))
                        .setStartRevision(from)
                        .setFragment(true)
                        .build();
        try (Watch watch = new Watch(client, request)) {
            Thread requests = Thread.ofVirtual().start(() -> requestProgress(watch));
            try {
                Pair newest = null;
                long settled = System.nanoTime() + CATCH_UP_NANOS;
                while (true) {
                    WatchResponse response = watch.next();
                    if (response.getCompactRevision() > 0) {
                        return response.getCompactRevision();
                    }
                    for (Event event : response.getEventsList()) {
                        newest = PolledMember.pair(event.getKv(), true);
                        taker.accept(newest);
                    }
                    long seen = newest == null ? from - 1 : newest.revision();
                    boolean idle = response.getEventsCount() == 0;
                    boolean gone =
                            newest == null ? System.nanoTime() - settled > 0 : newest.deleted();
                    if (last > 0 ? seen >= last : idle && gone) {
                        return 0;
                    }
                }
            } finally {
                requests.interrupt();
            }
        } catch (ClientException e) {
            throw new ReadException(e.text());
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
                // The watch opens another stream.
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
