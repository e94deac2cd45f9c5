package io.jarnetes.etcd.client;

import io.jarnetes.base.Futures;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.client.grpc.Endpoints;
import io.jarnetes.etcd.client.kv.RangeOptions;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.rpc.wire.Code;
import io.netty.channel.EventLoopGroup;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * A client of one cluster.
 *
 * <p>The event loops belong to the caller and aren't closed with the client. All calls return
 * futures that complete with a result or fail with an {@link EtcdException}. On a virtual or
 * platform thread, {@link #await} waits for them.
 */
public final class EtcdClient implements AutoCloseable {
    private final Endpoints endpoints;
    private final Calls calls;

    /**
     * Connects when the first call is made.
     *
     * @param loops of epoll or NIO; the client uses one of them
     */
    public EtcdClient(EtcdClientConfig config, EventLoopGroup loops) {
        this.endpoints =
                new Endpoints(config.endpoints(), config.tls(), config.keepAlive(), loops.next());
        this.calls = new Calls(endpoints, config.requestTimeout());
    }

    /**
     * Sends calls only to members that can read this key, as long as there is one. Each member gets
     * one such read a second.
     */
    public void avoidUnhealthyMembers(byte[] key, Log log) {
        endpoints.probe(KVGrpc.getRangeMethod(), Wire.range(RangeOptions.key(key)), log);
    }

    /** Sends later calls to these members of the same cluster. */
    public void useEndpoints(List<URI> urls) {
        endpoints.use(urls);
    }

    public KvClient kv() {
        return new KvClient(calls);
    }

    public WatchClient watch() {
        return new WatchClient(calls);
    }

    public LeaseClient lease() {
        return new LeaseClient(calls);
    }

    Calls calls() {
        return calls;
    }

    /** Ends all calls and watches. The event loops keep running; don't call this on one of them. */
    @Override
    public void close() {
        endpoints.close();
    }

    /**
     * Waits for an answer. Not to be called on an event loop.
     *
     * @throws EtcdException the failure of the future
     */
    public static <T> T await(CompletableFuture<T> future) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            future.cancel(true);
            Thread.currentThread().interrupt();
            throw new EtcdException(Code.CANCELED, "interrupted while waiting for etcd");
        } catch (CancellationException e) {
            throw new EtcdException(Code.CANCELED, "the call was cancelled");
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            throw EtcdException.of(cause == null ? e : Futures.cause(cause));
        }
    }
}
