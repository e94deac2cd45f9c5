package io.jarnetes.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.jarnetes.etcd.proto.etcdserverpb.AuthEnableRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.AuthRoleAddRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserAddRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserGrantRoleRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthenticateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.server.member.EtcdMember;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokensTest {
    private static final ByteString A = ByteString.copyFromUtf8("a");

    @TempDir private Path dir;

    /**
     * A client that logs in at one member may call another one before that has applied the login.
     * The token contains the index before the login's, so the member knows which entry to wait for.
     */
    @Test
    void aTokenIsAcceptedOnceItsLoginIsApplied() throws Exception {
        try (TestCluster cluster = TestCluster.plain(dir, 1).startAll()) {
            URI url = cluster.endpoints().getFirst();
            ManagedChannel channel =
                    NettyChannelBuilder.forAddress(url.getHost(), url.getPort())
                            .usePlaintext()
                            .build();
            String root = loginAsRoot(channel);
            EtcdMember member = cluster.server(0).member();
            long login = member.applied() + 50;
            ListenableFuture<RangeResponse> asked =
                    KVGrpc.newFutureStub(channel)
                            .withInterceptors(token("abcdefghijklmnop." + (login - 1)))
                            .range(RangeRequest.newBuilder().setKey(A).build());
            KVGrpc.KVBlockingStub kv =
                    KVGrpc.newBlockingStub(channel).withInterceptors(token(root));
            PutRequest put = PutRequest.newBuilder().setKey(A).build();
            // This call uses the same connection, so if the other call was answered at once, that
            // happened before this one.
            kv.put(put);
            assertThat(asked.isDone()).isFalse();
            while (member.applied() < login - 1) {
                kv.put(put);
            }
            kv.range(RangeRequest.newBuilder().setKey(A).build());
            assertThat(asked.isDone()).as("answered one entry before the login").isFalse();
            kv.put(put);
            // There was no login at that index after all.
            assertThatThrownBy(() -> asked.get(20, TimeUnit.SECONDS))
                    .hasMessageContaining("etcdserver: invalid auth token");
            channel.shutdownNow();
        }
    }

    static String loginAsRoot(ManagedChannel channel) {
        AuthGrpc.AuthBlockingStub auth = AuthGrpc.newBlockingStub(channel);
        auth.userAdd(AuthUserAddRequest.newBuilder().setName("root").setPassword("x").build());
        auth.roleAdd(AuthRoleAddRequest.newBuilder().setName("root").build());
        auth.userGrantRole(
                AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
        auth.authEnable(AuthEnableRequest.getDefaultInstance());
        return auth.authenticate(
                        AuthenticateRequest.newBuilder().setName("root").setPassword("x").build())
                .getToken();
    }

    private static io.grpc.ClientInterceptor token(String token) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }
}
