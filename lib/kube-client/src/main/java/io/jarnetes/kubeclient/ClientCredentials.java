package io.jarnetes.kubeclient;

import io.jarnetes.base.tls.Followed;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.text.pem.Pem;
import io.netty.handler.ssl.SslContext;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The token and the TLS context of a kubeconfig. Both follow changes of the files that it names.
 */
final class ClientCredentials {
    private static final String[] PROTOCOLS = {"h2", "http/1.1"};

    private ClientCredentials() {}

    /** Null if the user has no token. */
    static @Nullable Supplier<String> token(KubeConfig config) {
        String token = config.token();
        Path file = config.files().token();
        if (file == null) {
            return token == null ? null : () -> token;
        }
        return new Followed<>(List.of(file), () -> Pem.read(file).strip());
    }

    /** Supplies null for a server without TLS. */
    static Supplier<@Nullable SslContext> tls(KubeConfig config) {
        if (!config.server().startsWith("https:")) {
            return () -> null;
        }
        List<Path> files = config.files().ofConnection();
        if (files.isEmpty()) {
            SslContext context = context(config);
            return () -> context;
        }
        Followed<SslContext> contexts = new Followed<>(files, () -> context(config.readAgain()));
        return contexts::get;
    }

    private static SslContext context(KubeConfig config) {
        String certificate = config.clientCertificate();
        String key = config.clientKey();
        Tls.Identity identity =
                certificate == null || key == null
                        ? null
                        : Tls.Identity.parse(
                                certificate, "the client certificate", key, "the client key");
        if (config.insecure()) {
            return Tls.client(identity, new AnyServer(), PROTOCOLS);
        }
        String authority = config.certificateAuthority();
        // Verifies by Go's rules, because upstream's programs accept serving certificates that the
        // JDK refuses.
        return Tls.client(
                identity,
                authority == null
                        ? Tls.systemAuthorities()
                        : Pem.certificates(authority, "the certificate authority"),
                PROTOCOLS);
    }
}
