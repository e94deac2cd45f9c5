package io.jarnetes.etcd.ctl.etcdctl.concurrency;

import com.google.protobuf.ByteString;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.KeyRange;
import io.jarnetes.etcd.access.client.LeaseKeeper;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.access.client.Methods;
import io.jarnetes.etcd.access.client.Watch;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.proto.etcdserverpb.Compare;
import io.jarnetes.etcd.proto.etcdserverpb.Compare.CompareResult;
import io.jarnetes.etcd.proto.etcdserverpb.Compare.CompareTarget;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrantRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest.SortOrder;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest.SortTarget;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RequestOp;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.etcd.proto.etcdserverpb.TxnResponse;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.proto.mvccpb.Event;
import java.time.Duration;

/**
 * A place in the queue for a lock or an election: a key below the name, which exists as long as
 * this program runs. The oldest key has its turn.
 */
final class Turn implements AutoCloseable {
    private static final int LEAVE_SECONDS = 5;

    private final Client client;
    private final int ttl;
    private final String prefix;
    private final String key;
    private final long lease;
    private final LeaseKeeper keeper;
    private final Thread owner = Thread.currentThread();
    private volatile boolean lost;
    private boolean interrupts = true;
    private long created;

    /**
     * Grants a lease and keeps it alive from now on.
     *
     * @param ttl how long the place remains after this program has died, in seconds
     */
    Turn(Client client, String name, int ttl) {
        this.client = client;
        this.ttl = ttl;
        this.prefix = name + "/";
        this.lease =
                client.call(
                                Methods.grant(),
                                LeaseGrantRequest.newBuilder().setTTL(ttl).build(),
                                Deadline.NEVER)
                        .getID();
        this.key = prefix + Long.toHexString(lease);
        this.keeper = new LeaseKeeper(client, lease, Duration.ofSeconds(ttl));
        Thread.ofPlatform().daemon().name("etcdctl-lease").start(this::keep);
    }

    private void keep() {
        while (keeper.next() != null) {
            // Each call waits until the next renewal is due.
        }
        synchronized (this) {
            lost = true;
            if (interrupts) {
                owner.interrupt();
            }
        }
    }

    /** From now on, the loss of the lease doesn't interrupt the owner. */
    synchronized void stopInterrupting() {
        interrupts = false;
    }

    /** Whether the lease has expired, which also ends the turn. */
    boolean isLost() {
        return lost;
    }

    String key() {
        return key;
    }

    /**
     * Joins the queue, and waits until all earlier keys are gone.
     *
     * @param value the key's value, which others can read
     * @return the revision at which the turn began; 0 if the place was lost meanwhile
     */
    long await(String value) {
        try {
            join(value);
            return awaitEarlier();
        } catch (ClientException e) {
            if (lost) {
                return 0;
            }
            tryToLeave();
            throw e;
        }
    }

    private void join(String value) {
        ByteString own = Bytes.raw(key);
        TxnResponse response =
                client.call(
                        Method.write("KV/Txn", TxnResponse.parser()),
                        TxnRequest.newBuilder()
                                .addCompare(
                                        Compare.newBuilder()
                                                .setKey(own)
                                                .setTarget(CompareTarget.CREATE)
                                                .setResult(CompareResult.EQUAL)
                                                .setCreateRevision(0))
                                .addSuccess(
                                        RequestOp.newBuilder()
                                                .setRequestPut(
                                                        PutRequest.newBuilder()
                                                                .setKey(own)
                                                                .setValue(Bytes.raw(value))
                                                                .setLease(lease)))
                                .build(),
                        Deadline.NEVER);
        created = response.getHeader().getRevision();
    }

    private long awaitEarlier() {
        RangeResponse before = lastBefore();
        while (before.getKvsCount() > 0) {
            awaitDelete(before.getKvs(0).getKey(), before.getHeader().getRevision());
            before = lastBefore();
        }
        // The lease may have ended since its last renewal, and then the turn is somebody else's.
        RangeResponse own = get();
        return own.getKvsCount() == 0 ? 0 : own.getHeader().getRevision();
    }

    /** The key directly before this one in the queue. */
    private RangeResponse lastBefore() {
        KeyRange all = KeyRange.prefix(prefix);
        return client.call(
                Methods.range(),
                RangeRequest.newBuilder()
                        .setKey(all.keyBytes())
                        .setRangeEnd(all.endBytes())
                        .setMaxCreateRevision(created - 1)
                        .setSortTarget(SortTarget.CREATE)
                        .setSortOrder(SortOrder.DESCEND)
                        .setLimit(1)
                        .build(),
                Deadline.NEVER);
    }

    private void awaitDelete(ByteString other, long revision) {
        try (Watch watch =
                new Watch(
                        client,
                        WatchCreateRequest.newBuilder()
                                .setKey(other)
                                .setStartRevision(revision)
                                .build())) {
            while (true) {
                WatchResponse response = watch.next();
                boolean gone =
                        response.getEventsList().stream()
                                .anyMatch(event -> event.getType() == Event.EventType.DELETE);
                if (gone || response.getCanceled()) {
                    // After a compaction, check the queue again.
                    return;
                }
            }
        }
    }

    /** Reads this program's key in the queue. */
    RangeResponse get() {
        return client.call(
                Methods.range(),
                RangeRequest.newBuilder().setKey(Bytes.raw(key)).build(),
                Deadline.NEVER);
    }

    /** Leaves the queue, but doesn't keep a user waiting who wants the program to end. */
    void leave() {
        leave(Deadline.forServer(Duration.ofSeconds(LEAVE_SECONDS)));
    }

    /** Leaves the queue, and tries for as long as the key could otherwise keep others waiting. */
    void leavePatiently() {
        leave(Deadline.forServer(Duration.ofSeconds(Math.max(LEAVE_SECONDS, ttl))));
    }

    private void leave(Deadline deadline) {
        // The key must be deleted even if this thread was interrupted while waiting.
        boolean interrupted = Thread.interrupted();
        try {
            // Nobody else uses this key, so deleting it twice does no harm.
            client.call(
                    Method.read("KV/DeleteRange", DeleteRangeResponse.parser()),
                    DeleteRangeRequest.newBuilder().setKey(Bytes.raw(key)).build(),
                    deadline);
        } finally {
            if (interrupted) {
                owner.interrupt();
            }
        }
    }

    /** Leaves the queue if possible; otherwise the lease will expire. */
    private void tryToLeave() {
        try {
            leave();
        } catch (ClientException e) {
            // Report the original error, not this one.
        }
    }

    @Override
    public void close() {
        stopInterrupting();
        keeper.close();
    }
}
