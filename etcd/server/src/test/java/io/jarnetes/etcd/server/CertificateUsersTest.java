package io.jarnetes.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.jarnetes.etcd.client.ClientTls;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.net.PeerHttpClient;
import io.jarnetes.etcd.server.program.TestConfigs;
import io.jarnetes.etcd.server.tls.ServedTls;
import io.jarnetes.pki.CertificateAuthority;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client's certificate names its user. */
class CertificateUsersTest {
    @TempDir private Path dir;

    @Test
    void theNameCountsForGrpcButNotThroughAGateway() throws Exception {
        Path cert = dir.resolve("crt");
        Path key = dir.resolve("key");
        Path ca = dir.resolve("ca");
        CertificateAuthority authority = TestPki.authority("ca");
        TestPki.bundle(ca, authority);
        TestPki.identity(authority, cert, key, "127.0.0.1");
        EtcdConfig.Tls tls = TestConfigs.mutualTls(cert, key, ca);
        try (TestCluster cluster =
                new TestCluster(dir, 1, "https", c -> c.withTls(tls, tls)).startAll()) {
            URI url = cluster.endpoints().getFirst();
            ManagedChannel channel =
                    NettyChannelBuilder.forAddress(url.getHost(), url.getPort())
                            .sslContext(ClientTls.fromPem(ca, cert, key))
                            .build();
            try {
                TokensTest.loginAsRoot(channel);
                Metadata headers = new Metadata();
                assertThatThrownBy(() -> put(channel, headers))
                        .hasMessageEndingWith("permission denied");
                headers.put(
                        Metadata.Key.of("grpcgateway-accept", Metadata.ASCII_STRING_MARSHALLER),
                        "*/*");
                assertThatThrownBy(() -> put(channel, headers))
                        .hasMessageEndingWith("user name is empty");
            } finally {
                channel.shutdownNow();
            }
            var http =
                    new PeerHttpClient(
                            cluster.runtime().peerLoops(),
                            ServedTls.of(cluster.config(0)).dialling());
            assertThat(
                            http.request(
                                            "POST",
                                            url.resolve("/v3/kv/put"),
                                            Map.of(),
                                            new byte[0],
                                            60_000)
                                    .join()
                                    .text())
                    .startsWith("CommonName of client sending a request against gateway");
        }
    }

    private static void put(ManagedChannel channel, Metadata headers) {
        KVGrpc.newBlockingStub(channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build());
    }
}
