package io.jarnetes.etcd.client.grpc;

import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Probes each member with a linearizable read, and ends the calls that wait for a member in vain.
 *
 * <p>Only a member that reaches a quorum, and has applied its log, can answer such a read. A ping
 * would miss a member that is cut off from its peers, and etcd's {@code Status} one that hears its
 * leader but isn't heard.
 */
final class Prober {
    private static final String STUCK = "it has stopped answering; a write may still be applied";

    private final Endpoints endpoints;
    private final MethodDescriptor<RangeRequest, RangeResponse> method;
    private final RangeRequest request;
    private final Log log;

    /** The members that the log has called unhealthy, so that it names each outage once. */
    private final Set<Address> reported = new HashSet<>();

    private boolean reportedDenial;

    Prober(
            Endpoints endpoints,
            MethodDescriptor<RangeRequest, RangeResponse> method,
            RangeRequest request,
            Log log) {
        this.endpoints = endpoints;
        this.method = method;
        this.request = request;
        this.log = log;
    }

    /** To be called every {@link Health#TICK_MILLIS}. */
    void tick(List<MemberConnection> connections, boolean anyIsHealthy) {
        for (MemberConnection connection : connections) {
            switch (connection.health().tick(anyIsHealthy)) {
                case NOTHING -> probeIfDue(connection);
                case MOVE_REPEATABLE_CALLS -> connection.giveUp(MemberCall::isRepeatable, STUCK);
                case CLOSE -> close(connection);
            }
        }
    }

    /**
     * A new connection also ends the outage sooner: TCP waits longer and longer before it resends
     * what the old one has lost.
     */
    private void close(MemberConnection connection) {
        if (reported.add(connection.member())) {
            log.warn(
                    "a member of etcd has stopped answering, so requests go to the others",
                    "member",
                    connection.member().authority());
        }
        connection.broken(new IOException(STUCK));
    }

    /** A single member isn't probed, because there is no other to choose. */
    void probeIfDue(MemberConnection connection) {
        if (endpoints.size() > 1 && connection.health().isProbeDue() && connection.hasRoom()) {
            connection.health().probeSent();
            connection.start(
                    endpoints.newCall(
                            method, request, MemberCall.Options.DEFAULT, new Probe(connection)),
                    System.nanoTime());
        }
    }

    private final class Probe implements MemberCall.Listener<RangeResponse> {
        private final MemberConnection connection;
        private long term;

        Probe(MemberConnection connection) {
            this.connection = connection;
        }

        @Override
        public void onMessage(RangeResponse response) {
            term = response.getHeader().getRaftTerm();
        }

        @Override
        public void onClose(Status status, boolean sent) {
            Health health = connection.health();
            health.probeEnded(status.isOk());
            if (status.getCode() == Status.Code.PERMISSION_DENIED && !reportedDenial) {
                reportedDenial = true;
                log.warn(
                        "etcd's role doesn't allow reading this key, so unhealthy members can't be avoided",
                        "key",
                        request.getKey().toStringUtf8());
            }
            if (!status.isOk()) {
                return;
            }
            int firstKept = health.firstStreamToKeep(term, connection.nextStream());
            if (firstKept > 0) {
                connection.giveUp(
                        call -> !call.isRepeatable() && call.stream() < firstKept,
                        "its leader has changed; the write may still be applied");
            }
            if (health.grade() == Health.Grade.HEALTHY && reported.remove(connection.member())) {
                log.info(
                        "a member of etcd answers again",
                        "member",
                        connection.member().authority());
            }
        }
    }
}
