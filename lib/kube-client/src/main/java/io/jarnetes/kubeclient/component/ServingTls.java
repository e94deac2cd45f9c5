package io.jarnetes.kubeclient.component;

import io.jarnetes.base.tls.Followed;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.pki.SelfSigned;
import io.netty.handler.ssl.SslContext;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * TLS with the serving certificate: either a given one that follows its files, or a self-signed
 * one. The latter is made only when the first client connects, since most runs have no client.
 */
final class ServingTls {
    private final Tls.Protocol protocol;
    private @Nullable SslContext selfSigned;

    private ServingTls(Tls.Protocol protocol) {
        this.protocol = protocol;
    }

    static Supplier<SslContext> of(ServingConfig config) {
        ServingTls tls = new ServingTls(config.protocol());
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
            SelfSigned made =
                    SelfSigned.make(
                            List.of("localhost", "127.0.0.1"),
                            Clock.systemUTC(),
                            new SecureRandom());
            selfSigned = context(new Tls.Identity(made.chain(), made.keys().getPrivate()));
        }
        return selfSigned;
    }

    private SslContext context(Tls.Identity identity) {
        return Tls.server(identity, null, protocol, "http/1.1");
    }
}
