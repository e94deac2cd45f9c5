package io.jarnetes.etcd.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.etcd.server.TestPki;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.program.TestConfigs;
import io.jarnetes.pki.CertificateAuthority;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.OpenSsl;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whom a member trusts when its flags name no authority, and what those hear whom it refuses. */
class TlsContextsTest {
    @TempDir private Path dir;
    private final CertificateAuthority ca = TestPki.authority("ca");
    private Path cert;
    private Path key;
    private Path bundle;

    @BeforeEach
    void issue() throws IOException {
        cert = dir.resolve("crt");
        key = dir.resolve("key");
        bundle = dir.resolve("ca");
        TestPki.identity(ca, cert, key, "127.0.0.1");
        TestPki.bundle(bundle, ca);
    }

    private TlsContexts contexts(EtcdConfig.Tls tls) {
        return new TlsContexts(tls, dir.resolve("auto"), List.of("127.0.0.1"), Duration.ofDays(1));
    }

    private static EtcdConfig.Tls anonymous(@Nullable Path authority, boolean autoWithClientAuth) {
        return new EtcdConfig.Tls(
                null,
                null,
                authority,
                autoWithClientAuth,
                autoWithClientAuth,
                null,
                EtcdConfig.Admission.ALL,
                Tls.Protocol.DEFAULT);
    }

    /** The failure that the client sees; empty for none. */
    private String connect(EtcdConfig.Tls client, EtcdConfig.Tls server) {
        EmbeddedChannel accepting =
                new EmbeddedChannel(
                        Tls.serverHandler(
                                Objects.requireNonNull(contexts(server).server()).get(),
                                ByteBufAllocator.DEFAULT),
                        Rejections.peer(null, Log.none()));
        Queue<Object> toClient = accepting.outboundMessages();
        EmbeddedChannel dialling =
                new EmbeddedChannel(
                        contexts(client)
                                .client()
                                .get()
                                .newHandler(ByteBufAllocator.DEFAULT, "127.0.0.1", 1));
        try {
            while (!dialling.outboundMessages().isEmpty()) {
                accepting
                        .pipeline()
                        .fireChannelRead(dialling.readOutbound())
                        .fireChannelReadComplete();
                while (!toClient.isEmpty()) {
                    dialling.writeInbound(toClient.remove());
                }
            }
            return "";
        } catch (DecoderException e) {
            return HandshakeErrors.text(e);
        } finally {
            accepting.pipeline().close();
            dialling.pipeline().close();
        }
    }

    @Test
    void peersAreVerifiedWithoutAnAuthorityToo() {
        EtcdConfig.Tls own = EtcdConfig.Tls.NONE.withIdentity(cert, key);
        assertThat(connect(own, own)).contains("x509: certificate signed by unknown authority");
    }

    @Test
    void aMemberWithoutACertificateReachesPeersWithOne() {
        assertThat(connect(anonymous(bundle, false), EtcdConfig.Tls.NONE.withIdentity(cert, key)))
                .isEmpty();
    }

    @Test
    void autoTlsBelievesNoClientsName() {
        EtcdConfig.Tls auto = anonymous(null, true);
        SSLEngine engine =
                Objects.requireNonNull(contexts(auto).server())
                        .get()
                        .newEngine(ByteBufAllocator.DEFAULT);
        assertThat(engine.getNeedClientAuth() || engine.getWantClientAuth()).isFalse();
        assertThat(connect(TestConfigs.mutualTls(cert, key, bundle), auto.withIdentity(cert, key)))
                .startsWith("remote error: tls: certificate required");
    }

    @Test
    void aRefusedNameIsABadCertificate() {
        // The JDK's TLS doesn't let a server choose its alert.
        String alert = OpenSsl.isAvailable() ? "bad certificate" : "unknown certificate";
        EtcdConfig.Tls own = TestConfigs.mutualTls(cert, key, bundle);
        assertThat(
                        connect(
                                own,
                                own.withAdmission(
                                        new EtcdConfig.Admission(
                                                null, List.of("other"), List.of(), false))))
                .isEqualTo("remote error: tls: " + alert);
    }
}
