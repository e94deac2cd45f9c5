package io.jarnetes.tests.etcd.mixed;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.jarnetes.etcd.proto.etcdserverpb.CompactionRequest;
import io.jarnetes.etcd.proto.etcdserverpb.DefragmentRequest;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.tests.etcd.mixed.cluster.Cluster;
import io.jarnetes.tests.etcd.mixed.cluster.Endpoint;
import io.jarnetes.tests.etcd.mixed.cluster.Implementation;
import io.jarnetes.tests.etcd.mixed.cluster.Node;
import io.jarnetes.tests.support.Eventually;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Sends random requests of every kind, from a seed, to any running member. Requests may be refused,
 * but all members must agree on that, which {@link Agreement} checks.
 */
final class Workload {
    /** The kinds of steps. */
    enum Kind {
        PUT(30),
        DELETE(8),
        TXN(25),
        LEASE(12),
        COMPACT(3),
        AUTH(14),
        AUTHENTICATED(2),
        ALARM(2);

        private final int weight;

        Kind(int weight) {
            this.weight = weight;
        }
    }

    /** The steps that are used while authentication is on or an alarm is active. */
    private static final List<Kind> ALLOWED =
            List.of(Kind.PUT, Kind.DELETE, Kind.TXN, Kind.TXN, Kind.LEASE, Kind.COMPACT, Kind.AUTH);

    private static final int STEPS_UNDER_ALARM = 4;
    private static final int STEPS_LOGGED_IN = 12;

    /** The quota up to which {@link #outgrow} fills the databases. */
    static final long QUOTA_BYTES = 4 << 20;

    private static final ByteString LARGE_KEY = ByteString.copyFromUtf8("large");
    private static final int LARGE_BYTES = 500_000;

    private final Cluster cluster;
    private final Random random;
    private final List<Long> leases = new ArrayList<>();
    private final RandomRequests requests;
    private final LeaseTraffic leaseTraffic;
    private final AuthTraffic auth;
    private final AlarmTraffic alarms;
    private final Map<Kind, Integer> answered = new EnumMap<>(Kind.class);
    private boolean rootIsThere;

    Workload(Cluster cluster, long seed) {
        this.cluster = cluster;
        this.random = new Random(seed);
        this.requests = new RandomRequests(random, leases);
        this.leaseTraffic = new LeaseTraffic(random, leases);
        this.auth = new AuthTraffic(random, requests);
        this.alarms = new AlarmTraffic(random);
    }

    /** Runs this number of steps. */
    void run(int steps) {
        for (int i = 0; i < steps; i++) {
            step(kind());
        }
    }

    /** The number of successful steps of each kind. */
    Map<Kind, Integer> answered() {
        return Map.copyOf(answered);
    }

    private Kind kind() {
        int total = 0;
        for (Kind kind : Kind.values()) {
            total += kind.weight;
        }
        int at = random.nextInt(total);
        for (Kind kind : Kind.values()) {
            at -= kind.weight;
            if (at < 0) {
                return kind;
            }
        }
        throw new IllegalStateException("weights changed while they were read");
    }

    private Endpoint any() {
        List<Node> running = cluster.running();
        return cluster.endpoint(running.get(random.nextInt(running.size())));
    }

    private void step(Kind kind) {
        step(kind, any());
    }

    private void step(Kind kind, Endpoint e) {
        try {
            switch (kind) {
                case PUT -> e.kv().put(requests.put());
                case DELETE -> e.kv().deleteRange(requests.delete());
                case TXN -> e.kv().txn(requests.txn());
                case LEASE -> leaseTraffic.step(e, alarms.corrupt());
                case COMPACT -> compact(e);
                case AUTH -> auth.change(e);
                case AUTHENTICATED -> authenticated(e);
                case ALARM -> alarm(e);
            }
            answered.merge(kind, 1, Integer::sum);
        } catch (StatusRuntimeException refusal) {
            requireRefusal(refusal);
        }
    }

    /**
     * Refusals are valid answers, and requests may be lost when the leader changes. Every other
     * failure fails the test.
     */
    private static void requireRefusal(StatusRuntimeException refusal) {
        switch (refusal.getStatus().getCode()) {
            case INTERNAL, CANCELLED, UNIMPLEMENTED -> throw refusal;
            default -> {}
        }
    }

    /** Repeats a step that must succeed, even while the leader changes. */
    private static void insist(String what, Runnable step) {
        Eventually.until(
                what,
                () -> {
                    step.run();
                    return true;
                });
    }

    private void compact(Endpoint e) {
        long now = e.status().getHeader().getRevision();
        e.kv().compact(
                        CompactionRequest.newBuilder()
                                .setRevision(Math.max(1, now - random.nextInt(60)))
                                .setPhysical(random.nextBoolean())
                                .build());
    }

    private List<Long> memberIds() {
        return cluster.running().stream()
                .map(node -> cluster.endpoint(node).status().getHeader().getMemberId())
                .toList();
    }

    /** Runs some steps while one or two alarms are active; most of them are refused. */
    private void alarm(Endpoint e) {
        alarms.raise(e, memberIds());
        allowedSteps();
        if (random.nextBoolean()) {
            attempt(() -> alarms.raise(any(), memberIds()));
            allowedSteps();
            attempt(() -> alarms.lowerOne(any()));
            allowedSteps();
        }
        Eventually.until("the alarms to be disarmed", () -> alarms.lowerAll(any()));
    }

    private void allowedSteps() {
        for (int i = 0; i < STEPS_UNDER_ALARM; i++) {
            step(ALLOWED.get(random.nextInt(ALLOWED.size())));
        }
    }

    /**
     * Writes until the members raise the alarm for lack of space, continues for some steps, and
     * then frees space. The sizes of their databases may differ, but their data must not.
     */
    void outgrow() {
        Eventually.until(
                "the quota to be exceeded",
                () -> {
                    try {
                        any().kv()
                                .put(
                                        PutRequest.newBuilder()
                                                .setKey(LARGE_KEY)
                                                .setValue(
                                                        ByteString.copyFrom(new byte[LARGE_BYTES]))
                                                .build());
                        return false;
                    } catch (StatusRuntimeException refusal) {
                        requireRefusal(refusal);
                        return refusal.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED;
                    }
                });
        allowedSteps();
        Eventually.until("space to be freed", this::makeRoom);
    }

    private boolean makeRoom() {
        Endpoint e = any();
        var gone = e.kv().deleteRange(DeleteRangeRequest.newBuilder().setKey(LARGE_KEY).build());
        try {
            e.kv().compact(
                            CompactionRequest.newBuilder()
                                    .setRevision(gone.getHeader().getRevision())
                                    .setPhysical(true)
                                    .build());
        } catch (StatusRuntimeException refusal) {
            requireRefusal(refusal);
        }
        cluster.running()
                .forEach(node ->
                        cluster.endpoint(node)
                                .maintenance()
                                .defragment(DefragmentRequest.getDefaultInstance()));
        boolean none = alarms.lowerAll(e);
        e.kv().put(PutRequest.newBuilder().setKey(LARGE_KEY).build());
        return none;
    }

    /**
     * Runs some steps with authentication on, as root, as another user and without a user,
     * sometimes with an active alarm.
     */
    private void authenticated(Endpoint e) {
        if (!rootIsThere) {
            insist("a root user", () -> auth.prepare(e));
            rootIsThere = true;
        }
        insist("authentication to come on", () -> auth.enable(e));
        try {
            auth.becomeRootEverywhere(
                    e, cluster.running().stream().map(cluster::endpoint).toList());
            boolean alarmed = random.nextInt(3) == 0;
            if (alarmed) {
                attempt(() -> alarms.raise(e, memberIds()));
            }
            for (int i = 0; i < STEPS_LOGGED_IN; i++) {
                loggedIn(cluster.running().get(random.nextInt(cluster.running().size())));
            }
            if (alarmed) {
                Eventually.until(
                        "the alarms to be disarmed",
                        () -> {
                            auth.becomeRoot(e);
                            return alarms.lowerAll(e);
                        });
            }
        } finally {
            cluster.running().forEach(node -> cluster.endpoint(node).as(null));
            insist("authentication to go off", () -> auth.disable(e));
        }
    }

    private void loggedIn(Node node) {
        Endpoint at = cluster.endpoint(node);
        switch (random.nextInt(4)) {
            case 0 -> at.as(null);
            case 1, 2 -> attempt(() -> auth.becomeSomebody(at));
            default -> attempt(() -> auth.becomeRoot(at));
        }
        Kind kind = ALLOWED.get(random.nextInt(ALLOWED.size()));
        if (kind != Kind.TXN) {
            step(kind, at);
        } else if (cluster.upstream().checksWithinTxns()) {
            // Upstream's members would get different data from ranges that the user may not read.
            TxnRequest txn = requests.txn();
            TxnRequest asked =
                    node.implementation() == Implementation.GO
                            ? RandomRequests.withoutOuterRanges(txn)
                            : txn;
            attempt(() -> at.kv().txn(asked));
        }
    }

    /** Runs something that may be refused. */
    private static void attempt(Runnable work) {
        try {
            work.run();
        } catch (StatusRuntimeException refusal) {
            requireRefusal(refusal);
        }
    }
}
