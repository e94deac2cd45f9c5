package io.jarnetes.kubeclient.component;

import io.jarnetes.base.tls.Followed;
import io.jarnetes.base.tls.Tls;
import io.netty.handler.ssl.SslContext;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * TLS with the serving certificate: either a given one that follows its files, or a self-signed
 * one. The latter is made only when the first client connects, since most runs have no client.
 */
final class ServingTls {
    private final Tls.Protocol protocol;
    private final SelfSigner signer;
    private @Nullable SslContext selfSigned;

    private ServingTls(Tls.Protocol protocol, SelfSigner signer) {
        this.protocol = protocol;
        this.signer = signer;
    }

    static Supplier<SslContext> of(ServingConfig config, SelfSigner signer) {
        ServingTls tls = new ServingTls(config.protocol(), signer);
        Path certificate = config.certificate();
        Path key = config.key();
        if (certificate == null || key == null) {
            return tls::selfSigned;
        }
        return new Followed<>(
                List.of(certificate, key), () -> tls.context(Tls.Identity.read(certificate, key)));
    }

    private synchronized SslContext selfSigned() {
        if (selfSigned == null) {
            KeyStore.PrivateKeyEntry made = signer.create(List.of("localhost", "127.0.0.1"));
            List<X509Certificate> chain =
                    Arrays.stream(made.getCertificateChain())
                            .map(X509Certificate.class::cast)
                            .toList();
            selfSigned = context(new Tls.Identity(chain, made.getPrivateKey()));
        }
        return selfSigned;
    }

    private SslContext context(Tls.Identity identity) {
        // Any client certificate is taken, and DelegatedAuth verifies it.
        return Tls.server(identity, protocol, "http/1.1");
    }
}
