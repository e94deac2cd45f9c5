package io.jarnetes.etcd.access.reader;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.ClientLog;
import io.jarnetes.etcd.access.client.KeyRange;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.access.client.Methods;
import io.jarnetes.etcd.access.client.ValuePages;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.proto.etcdserverpb.AuthEnableRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthRoleAddRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthStatusRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserAddRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserGetRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserGrantRoleRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthenticateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthenticateResponse;
import io.jarnetes.etcd.proto.etcdserverpb.CompactionRequest;
import io.jarnetes.etcd.proto.etcdserverpb.Compare;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.HashKVRequest;
import io.jarnetes.etcd.proto.etcdserverpb.HashKVResponse;
import io.jarnetes.etcd.proto.etcdserverpb.MemberAddRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MemberListRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MoveLeaderRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RequestOp;
import io.jarnetes.etcd.proto.etcdserverpb.StatusRequest;
import io.jarnetes.etcd.proto.etcdserverpb.StatusResponse;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.etcd.proto.etcdserverpb.TxnResponse;
import io.jarnetes.etcd.proto.mvccpb.KeyValue;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls one member, for programs other than etcdctl. Reads need no quorum, unless they say so. All
 * methods throw {@link ClientException} with the member's error.
 */
public final class MemberReader implements AutoCloseable {
    private static final int PAGE_KEYS = 64;
    private static final ByteString NUL = ByteString.copyFrom(new byte[1]);

    private final Client client;
    private final Duration timeout;

    /**
     * @param leader 0 for none
     * @param errors alarms, and the lack of a leader
     * @param quotaBytes 0 before etcd 3.6
     */
    public record Status(
            long id,
            long leader,
            long term,
            long commit,
            long applied,
            long revision,
            long databaseBytes,
            List<String> errors,
            long clusterId,
            String version,
            boolean learner,
            long quotaBytes) {}

    /**
     * @param name empty until the member has started
     */
    public record Listed(
            long id,
            String name,
            List<String> clientUrls,
            boolean learner,
            List<String> peerUrls) {}

    /** The hash of all revisions after a compaction. */
    public record Hash(long compacted, int hash) {}

    /**
     * @param revision that of the key's last change
     * @param created the revision that has created the key
     * @param bytes the size that it has in the database
     */
    public record Stored(byte[] key, byte[] value, long revision, long created, int bytes) {
        public String name() {
            return new String(key, StandardCharsets.UTF_8);
        }
    }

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

    /** See {@link Client#failFast}. */
    public void failFast() {
        client.failFast();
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
                answer.getErrorsList(),
                answer.getHeader().getClusterId(),
                answer.getVersion(),
                answer.getIsLearner(),
                answer.getDbSizeQuota());
    }

    public List<Listed> members() {
        return call(Methods.memberList(), MemberListRequest.getDefaultInstance())
                .getMembersList()
                .stream()
                .map(m ->
                        new Listed(
                                m.getID(),
                                m.getName(),
                                m.getClientURLsList(),
                                m.getIsLearner(),
                                m.getPeerURLsList()))
                .toList();
    }

    /**
     * @param revision 0 for the member's latest
     */
    public Optional<byte[]> value(String key, long revision) {
        return stored(key, revision).map(Stored::value);
    }

    /** Like {@link #value}, with the revision that has written it. */
    public Optional<Stored> stored(String key, long revision) {
        return range(
                        RangeRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8(key))
                                .setRevision(revision))
                .getKvsList()
                .stream()
                .findFirst()
                .map(MemberReader::stored);
    }

    private static Stored stored(KeyValue pair) {
        return new Stored(
                pair.getKey().toByteArray(),
                pair.getValue().toByteArray(),
                pair.getModRevision(),
                pair.getCreateRevision(),
                pair.getSerializedSize());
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
    public long scan(String prefix, Consumer<Stored> each) {
        KeyRange keys = KeyRange.prefix(Bytes.of(prefix));
        RangeRequest.Builder request =
                RangeRequest.newBuilder()
                        .setKey(keys.keyBytes())
                        .setRangeEnd(keys.endBytes())
                        .setLimit(ValuePages.size(PAGE_KEYS));
        long count = 0;
        RangeResponse page;
        do {
            page = range(request);
            for (var stored : page.getKvsList()) {
                each.accept(stored(stored));
                request.setKey(stored.getKey().concat(NUL));
                count++;
            }
        } while (page.getMore());
        return count;
    }

    private RangeResponse range(RangeRequest.Builder request) {
        return call(Methods.range(), request.setSerializable(true).build());
    }

    public Hash hash(long revision) {
        HashKVResponse answer =
                call(
                        Method.read("Maintenance/HashKV", HashKVResponse.parser()),
                        HashKVRequest.newBuilder().setRevision(revision).build());
        return new Hash(answer.getCompactRevision(), answer.getHash());
    }

    /** Makes one linearizable read, which needs a quorum. It isn't repeated after a failure. */
    public void checkQuorum() {
        call(
                Method.write("KV/Range", RangeResponse.parser()),
                RangeRequest.newBuilder().setKey(NUL).build());
    }

    /**
     * Logs in without a name, which always fails. The error tells whether authentication is on.
     * Unlike {@link #isAuthEnabled}, this adds nothing to the Raft log.
     */
    public void tryLogin() {
        call(
                Method.write("Auth/Authenticate", AuthenticateResponse.parser()),
                AuthenticateRequest.getDefaultInstance());
    }

    /** Fails unless this client may read and write the key. Changes nothing, but needs a quorum. */
    public void checkAccess(String name) {
        ByteString key = ByteString.copyFromUtf8(name);
        range(RangeRequest.newBuilder().setKey(key));
        // etcd checks the permissions of both branches, and no key has a negative version.
        writeIf(
                Compare.newBuilder().setKey(key).setVersion(-1),
                RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(key)));
    }

    /** Gives a key another value, or deletes it for null, unless it has changed meanwhile. */
    public void replace(Stored old, byte @Nullable [] value) {
        ByteString key = ByteString.copyFrom(old.key());
        RequestOp.Builder write = RequestOp.newBuilder();
        if (value == null) {
            write.setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key));
        } else {
            ByteString bytes = ByteString.copyFrom(value);
            write.setRequestPut(
                    PutRequest.newBuilder().setKey(key).setValue(bytes).setIgnoreLease(true));
        }
        Compare.Builder unchanged = Compare.newBuilder().setKey(key).setModRevision(old.revision());
        writeIf(unchanged.setTarget(Compare.CompareTarget.MOD), write);
    }

    private void writeIf(Compare.Builder condition, RequestOp.Builder write) {
        call(
                Method.write("KV/Txn", TxnResponse.parser()),
                TxnRequest.newBuilder().addCompare(condition).addSuccess(write).build());
    }

    /** Needs a quorum. */
    public boolean isAuthEnabled() {
        return call(Methods.authStatus(), AuthStatusRequest.getDefaultInstance()).getEnabled();
    }

    /** Asks this member, which must be the leader, to hand over to another. */
    public void moveLeader(long target) {
        call(Methods.moveLeader(), MoveLeaderRequest.newBuilder().setTargetID(target).build());
    }

    public void put(String key, String value) {
        write(
                "KV/Put",
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFromUtf8(value)));
    }

    /** Drops all history, and waits until it has left the database. */
    public void compact() {
        long revision = status().revision();
        write("KV/Compact", CompactionRequest.newBuilder().setRevision(revision).setPhysical(true));
    }

    public void addMember(String peerUrl, boolean learner) {
        write(
                "Cluster/MemberAdd",
                MemberAddRequest.newBuilder().addPeerURLs(peerUrl).setIsLearner(learner));
    }

    /** Fails if the user doesn't exist. Without the role root, a client may only ask for itself. */
    public void checkUser(String name) {
        write("Auth/UserGet", AuthUserGetRequest.newBuilder().setName(name));
    }

    public void addUser(String name, String password) {
        write("Auth/UserAdd", AuthUserAddRequest.newBuilder().setName(name).setPassword(password));
    }

    public void addRole(String name) {
        write("Auth/RoleAdd", AuthRoleAddRequest.newBuilder().setName(name));
    }

    public void grantRole(String user, String role) {
        write(
                "Auth/UserGrantRole",
                AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role));
    }

    public void enableAuth() {
        write("Auth/AuthEnable", AuthEnableRequest.newBuilder());
    }

    /** Makes a call that isn't repeated after a failure, and ignores its response. */
    private void write(String method, MessageLite.Builder request) {
        call(Method.write(method, Empty.parser()), request.build());
    }

    private <R> R call(Method<R> method, MessageLite request) {
        return client.call(method, request, Deadline.forServer(timeout));
    }

    @Override
    public void close() {
        client.close();
    }
}
