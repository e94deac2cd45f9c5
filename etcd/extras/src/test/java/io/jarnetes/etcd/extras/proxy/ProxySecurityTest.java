package io.jarnetes.etcd.extras.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.jarnetes.etcd.client.ClientTls;
import io.jarnetes.etcd.proto.etcdserverpb.AuthEnableRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserAddRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserGrantRoleRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthenticateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.WatchGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.rpc.MetadataKeys;
import io.jarnetes.etcd.server.TestPki;
import io.jarnetes.pki.Profile;
import io.jarnetes.pki.Profiles;
import io.jarnetes.text.pem.Pem;
import io.netty.handler.ssl.SslContext;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tokens and certificates at the grpc-proxy. */
class ProxySecurityTest extends ProxiedMember {
    @Test
    void everyCallAndEveryNewWatchNeedsTheClientsToken() throws Exception {
        ManagedChannel behind = connect(proxy());
        Received<WatchResponse> stream = new Received<>();
        StreamObserver<WatchRequest> watches = WatchGrpc.newStub(behind).watch(stream);
        watches.onNext(watch("w", 0));
        assertThat(stream.next().getCanceled()).isFalse();
        var auth = AuthGrpc.newBlockingStub(behind);
        auth.userAdd(AuthUserAddRequest.newBuilder().setName("root").setPassword("p").build());
        auth.userGrantRole(
                AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
        auth.authEnable(AuthEnableRequest.getDefaultInstance());
        var login = AuthenticateRequest.newBuilder().setName("root").setPassword("p").build();
        Metadata token = new Metadata();
        token.put(MetadataKeys.TOKEN, auth.authenticate(login).getToken());
        KVGrpc.newBlockingStub(behind)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(token))
                .put(put("a", "1"));
        assertThatThrownBy(() -> get(behind, "a", false))
                .hasMessageContaining("user name is empty");
        // The watch from before is still shared, but nobody may join it without the right.
        watches.onNext(watch("w", 0));
        assertThat(stream.next().getCancelReason()).isEqualTo("etcdserver: user name is empty");
    }

    /** Another proxy stands in for a member with TLS. */
    @Test
    void aMembersCertificateMustNameItsHost() throws Exception {
        Path ca = dir.resolve("ca.crt");
        Path cert = dir.resolve("member.crt");
        Path key = dir.resolve("member.key");
        var authority = TestPki.authority("ca");
        TestPki.bundle(ca, authority);
        TestPki.identity(authority, cert, key, "127.0.0.1");
        URI named = proxy("--cert-file=" + cert, "--key-file=" + key);
        assertThat(get(connect(proxyOf(named, "--cacert=" + ca)), "a", false)).isEqualTo("none");

        Profile usual = Profiles.etcdPeer(List.of());
        Profile elsewhere =
                new Profile(
                        usual.name(),
                        usual.authority(),
                        "other",
                        List.of(),
                        false,
                        usual.usages(),
                        List.of("other.invalid"));
        TestPki.identity(authority, elsewhere, cert, key);
        URI other = proxy("--cert-file=" + cert, "--key-file=" + key);
        ManagedChannel strict = connect(proxyOf(other, "--cacert=" + ca));
        var waiting = KVGrpc.newFutureStub(strict).put(put("a", "1"));
        awaitLog(
                "can't connect to etcd at "
                        + other.getAuthority()
                        + ": tls: failed to verify certificate: x509: ");
        assertThat(waiting.isDone()).isFalse();
        assertThat(get(connect(proxyOf(other, "--insecure-skip-tls-verify")), "a", false))
                .isEqualTo("none");
    }

    @Test
    void aClientNeedsACertificateOfTheAuthorityThatIsNotRevoked() throws Exception {
        Path ca = dir.resolve("ca.crt");
        Path cert = dir.resolve("both.crt");
        Path key = dir.resolve("both.key");
        Path crl = dir.resolve("crl");
        var authority = TestPki.authority("ca");
        TestPki.bundle(ca, authority);
        TestPki.identity(authority, cert, key, "127.0.0.1");
        TestPki.revocations(crl);
        URI url =
                proxy(
                        "--cert-file=" + cert,
                        "--key-file=" + key,
                        "--trusted-ca-file=" + ca,
                        "--client-crl-file=" + crl);
        assertThat(isServed(url, ClientTls.fromPem(ca, cert, key))).isTrue();
        assertThat(isServed(url, ClientTls.fromPem(ca, null, null))).isFalse();
        TestPki.revocations(crl, Pem.certificates(cert).getFirst().getSerialNumber());
        assertThat(isServed(url, ClientTls.fromPem(ca, cert, key))).isFalse();
    }

    private static boolean isServed(URI url, SslContext tls) {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress(url.getHost(), url.getPort())
                        .sslContext(tls)
                        .build();
        try {
            return get(channel, "a", false).equals("none");
        } catch (StatusRuntimeException e) {
            return false;
        } finally {
            channel.shutdownNow();
        }
    }
}
