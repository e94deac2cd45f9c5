package io.jarnetes.etcd.server;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jarnetes.base.Futures;
import io.jarnetes.base.log.Failures;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveResponse;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseTimeToLiveRequest;
import io.jarnetes.etcd.proto.leasepb.LeaseInternalRequest;
import io.jarnetes.etcd.proto.leasepb.LeaseInternalResponse;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.server.apply.ServerError;
import io.jarnetes.etcd.server.http.HttpApi;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.member.SlowWork;
import io.jarnetes.etcd.server.peer.PeerEndpoint;
import io.jarnetes.etcd.server.peer.PeerEndpoint.Request;
import io.jarnetes.etcd.server.peer.PeerEndpoint.Response;
import io.jarnetes.etcd.server.peer.protocol.PeerHeaders;
import io.jarnetes.etcd.server.tasks.ForwardedCaller;
import io.jarnetes.etcd.server.tasks.Leases;
import io.jarnetes.etcd.server.tasks.Reconfiguration;
import io.jarnetes.etcd.server.tasks.RenewalBatches;
import io.jarnetes.etcd.server.v3rpc.AuthRules;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.MemberJson;
import io.jarnetes.etcd.storage.membership.MembershipException;
import io.jarnetes.etcd.storage.mvcc.KeyValueHash;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Answers the small requests that other members send over the peer port. */
final class PeerEndpoints {
    private static final String PROTOBUF = "application/protobuf";
    private static final String JSON = "application/json";
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final int MAX_WAITING_HASHES = 16;
    private static final Response UNREADABLE = Response.error(400, "error unmarshalling request");

    private final EtcdMember member;
    private final Leases leases;
    private final SlowWork hashes;
    private final JsonMapper json = JsonMapper.builder().build();

    PeerEndpoints(EtcdMember member, Leases leases) {
        this.member = member;
        this.leases = leases;
        this.hashes = new SlowWork(member.runtime().background(), MAX_WAITING_HASHES);
    }

    /** The endpoint for each path. */
    Map<String, PeerEndpoint> byPath(Reconfiguration reconfiguration) {
        Map<String, PeerEndpoint> endpoints = new LinkedHashMap<>();
        endpoints.put("/members", only("GET", r -> done(Response.of(200, JSON, members()))));
        endpoints.put(
                "/version", only("GET", r -> done(text(200, JSON, HttpApi.versionJson(member)))));
        endpoints.put("/leases", only("POST", this::renew));
        endpoints.put(RenewalBatches.PATH, only("POST", this::renewBatch));
        endpoints.put("/leases/internal", only("POST", this::timeToLive));
        endpoints.put("/members/promote/", only("POST", r -> promote(r, reconfiguration)));
        endpoints.put("/downgrade/enabled", only("GET", r -> downgradeEnabled()));
        endpoints.put("/members/hashkv", only("GET", this::hashKv));
        return endpoints;
    }

    private static PeerEndpoint only(String method, PeerEndpoint endpoint) {
        return request ->
                request.method().equals(method)
                        ? endpoint.handle(request)
                        : done(Response.allowOnly(method));
    }

    private static CompletionStage<Response> done(Response response) {
        return CompletableFuture.completedFuture(response);
    }

    private static Response text(int status, String type, String body) {
        return Response.of(status, type, body.getBytes(StandardCharsets.UTF_8));
    }

    private byte[] members() {
        Collection<Member> members = member.stores().cluster().members();
        return members.stream()
                .map(m -> new String(MemberJson.encode(m), StandardCharsets.UTF_8))
                .collect(Collectors.joining(",", "[", "]\n"))
                .getBytes(StandardCharsets.UTF_8);
    }

    private CompletionStage<Response> renew(Request request) {
        try {
            LeaseKeepAliveRequest asked = LeaseKeepAliveRequest.parseFrom(request.body());
            return leases.renewHere(asked.getID())
                    .handle((ttl, failure) ->
                            failure == null
                                    ? Response.of(
                                            200,
                                            PROTOBUF,
                                            LeaseKeepAliveResponse.newBuilder()
                                                    .setID(asked.getID())
                                                    .setTTL(ttl)
                                                    .build()
                                                    .toByteArray())
                                    : leaseFailure(failure));
        } catch (InvalidProtocolBufferException e) {
            return done(UNREADABLE);
        }
    }

    private CompletionStage<Response> renewBatch(Request request) {
        if (request.body().length % Long.BYTES != 0) {
            return done(UNREADABLE);
        }
        return leases.renewFor(request.headers(), RenewalBatches.decode(request.body()))
                .thenApply(ttls ->
                        Response.of(200, "application/octet-stream", RenewalBatches.encode(ttls)));
    }

    private CompletionStage<Response> timeToLive(Request request) {
        try {
            LeaseTimeToLiveRequest asked =
                    LeaseInternalRequest.parseFrom(request.body()).getLeaseTimeToLiveRequest();
            return leases.timeToLiveHere(asked.getID(), asked.getKeys())
                    .handle((found, failure) ->
                            failure == null
                                    ? Response.of(
                                            200,
                                            PROTOBUF,
                                            LeaseInternalResponse.newBuilder()
                                                    .setLeaseTimeToLiveResponse(found)
                                                    .build()
                                                    .toByteArray())
                                    : leaseFailure(failure));
        } catch (InvalidProtocolBufferException e) {
            return done(UNREADABLE);
        }
    }

    /** The sender treats 404 as an unknown lease, and retries after any other status. */
    private static Response leaseFailure(Throwable failure) {
        int status = Leases.isNotFound(failure) ? 404 : 500;
        return text(status, TEXT, Futures.cause(failure).getMessage() + "\n");
    }

    private CompletionStage<Response> promote(Request request, Reconfiguration reconfiguration) {
        String id = request.path().substring("/members/promote/".length());
        long learner;
        try {
            learner = Long.parseUnsignedLong(id);
        } catch (NumberFormatException e) {
            return done(text(404, TEXT, "member " + id + " not found in cluster\n"));
        }
        // The read lets this member know a token that the follower knows.
        return member.linearizable()
                .thenRun(() ->
                        AuthRules.requireAdmin(
                                member, ForwardedCaller.of(request.headers(), member.config())))
                .thenCompose(v -> reconfiguration.promoteHere(learner))
                .handle((v, failure) ->
                        failure == null
                                ? Response.of(200, JSON, members())
                                : promoteFailure(Futures.cause(failure)));
    }

    private Response promoteFailure(Throwable cause) {
        member.log().warn("failed to promote a member", "error", cause);
        boolean unknown =
                cause instanceof MembershipException e
                        && e.code() == MembershipException.Code.ID_NOT_FOUND;
        boolean precondition =
                cause instanceof MembershipException || ServerError.LEARNER_NOT_READY.caused(cause);
        return precondition
                ? Response.error(unknown ? 404 : 412, Failures.text(cause))
                : text(500, JSON, "{\"message\":\"Internal Server Error\"}");
    }

    private CompletionStage<Response> downgradeEnabled() {
        return member.linearizable()
                .thenApply(v ->
                        text(
                                200,
                                TEXT,
                                String.valueOf(
                                        member.stores().cluster().downgradeInfo().enabled())));
    }

    private CompletionStage<Response> hashKv(Request request) {
        String cluster = request.headers().get(PeerHeaders.CLUSTER_ID, "");
        // A cluster that is being replaced at the same URLs would take our hash for corruption.
        if (!cluster.isEmpty() && !cluster.equals(Ids.hex(member.stores().cluster().clusterId()))) {
            return done(Response.error(412, PeerHeaders.CLUSTER_ID_MISMATCH));
        }
        long revision;
        try {
            revision = json.readValue(request.body(), JsonNode.class).path("revision").asLong(0);
        } catch (JacksonException e) {
            return done(UNREADABLE);
        }
        return hashes.run(member::isStopped, () -> member.stores().mvcc().hashByRev(revision))
                .handle((hash, failure) ->
                        failure == null
                                ? text(200, JSON, hashJson(hash))
                                : text(400, TEXT, Futures.cause(failure).getMessage() + "\n"));
    }

    private String hashJson(KeyValueHash hash) {
        var header = member.header();
        return "{\"header\":{\"cluster_id\":"
                + Long.toUnsignedString(header.getClusterId())
                + ",\"member_id\":"
                + Long.toUnsignedString(header.getMemberId())
                + ",\"revision\":"
                + header.getRevision()
                + ",\"raft_term\":"
                + header.getRaftTerm()
                + "},\"hash\":"
                + Integer.toUnsignedString(hash.hash())
                + ",\"compact_revision\":"
                + hash.compactRevision()
                + ",\"hash_revision\":"
                + hash.revision()
                + "}";
    }
}
