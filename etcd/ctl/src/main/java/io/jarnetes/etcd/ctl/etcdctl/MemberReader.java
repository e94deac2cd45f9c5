package io.jarnetes.etcd.ctl.etcdctl;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.jarnetes.etcd.ctl.client.Client;
import io.jarnetes.etcd.ctl.client.ClientConfig;
import io.jarnetes.etcd.ctl.client.ClientException;
import io.jarnetes.etcd.ctl.client.ClientLog;
import io.jarnetes.etcd.ctl.client.Method;
import io.jarnetes.etcd.ctl.etcdctl.session.KeyRange;
import io.jarnetes.etcd.ctl.etcdctl.session.Methods;
import io.jarnetes.etcd.ctl.rpc.Deadline;
import io.jarnetes.etcd.ctl.text.Bytes;
import io.jarnetes.etcd.proto.etcdserverpb.AuthStatusRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MemberListRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MoveLeaderRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.StatusRequest;
import io.jarnetes.etcd.proto.etcdserverpb.StatusResponse;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Asks one member what it knows itself, which needs no quorum, for programs other than etcdctl. All
 * methods throw {@link ClientException} with the member's error.
 */
public final class MemberReader implements AutoCloseable {
    private static final int PAGE_KEYS = 64;

    private final Client client;
    private final Duration timeout;

    /**
     * @param leader 0 for none
     * @param errors alarms, and the lack of a leader
     */
    public record Status(
            long id,
            long leader,
            long term,
            long commit,
            long applied,
            long revision,
            long databaseBytes,
            List<String> errors) {}

    /**
     * @param name empty until the member has started
     */
    public record Listed(long id, String name, List<String> clientUrls, boolean learner) {}

    /**
     * @param timeout for each answer
     */
    public MemberReader(ClientConfig config, String endpoint, Duration timeout) {
        this.timeout = timeout;
        client =
                new Client(
                        config.withEndpoints(List.of(endpoint)),
                        new ClientLog(OutputStream.nullOutputStream(), false, ""));
    }

    public Status status() {
        StatusResponse answer = call(Methods.status(), StatusRequest.getDefaultInstance());
        return new Status(
                answer.getHeader().getMemberId(),
                answer.getLeader(),
                answer.getRaftTerm(),
                answer.getRaftIndex(),
                answer.getRaftAppliedIndex(),
                answer.getHeader().getRevision(),
                answer.getDbSize(),
                answer.getErrorsList());
    }

    public List<Listed> members() {
        return call(Methods.memberList(), MemberListRequest.getDefaultInstance())
                .getMembersList()
                .stream()
                .map(m ->
                        new Listed(m.getID(), m.getName(), m.getClientURLsList(), m.getIsLearner()))
                .toList();
    }

    /**
     * @param revision 0 for the member's latest
     */
    public Optional<byte[]> value(String key, long revision) {
        return range(
                        RangeRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8(key))
                                .setRevision(revision))
                .getKvsList()
                .stream()
                .findFirst()
                .map(kv -> kv.getValue().toByteArray());
    }

    public long count(String prefix) {
        KeyRange keys = KeyRange.prefix(Bytes.of(prefix));
        return range(
                        RangeRequest.newBuilder()
                                .setKey(keys.keyBytes())
                                .setRangeEnd(keys.endBytes())
                                .setCountOnly(true))
                .getCount();
    }

    /** Passes on each key with this prefix and its value, and returns their number. */
    public long forEach(String prefix, BiConsumer<String, byte[]> each) {
        KeyRange keys = KeyRange.prefix(Bytes.of(prefix));
        RangeRequest.Builder request =
                RangeRequest.newBuilder()
                        .setKey(keys.keyBytes())
                        .setRangeEnd(keys.endBytes())
                        .setLimit(PAGE_KEYS);
        long count = 0;
        RangeResponse page;
        do {
            page = range(request);
            for (var stored : page.getKvsList()) {
                each.accept(stored.getKey().toStringUtf8(), stored.getValue().toByteArray());
                request.setKey(stored.getKey().concat(ByteString.copyFrom(new byte[1])));
                count++;
            }
        } while (page.getMore());
        return count;
    }

    private RangeResponse range(RangeRequest.Builder request) {
        return call(Methods.range(), request.setSerializable(true).build());
    }

    /** Needs a quorum. */
    public boolean isAuthEnabled() {
        return call(Methods.authStatus(), AuthStatusRequest.getDefaultInstance()).getEnabled();
    }

    /** Asks this member, which must be the leader, to hand over to another. */
    public void moveLeader(long target) {
        call(Methods.moveLeader(), MoveLeaderRequest.newBuilder().setTargetID(target).build());
    }

    private <R> R call(Method<R> method, MessageLite request) {
        return client.call(method, request, Deadline.forServer(timeout));
    }

    @Override
    public void close() {
        client.close();
    }
}
