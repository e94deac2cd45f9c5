package io.jarnetes.etcd.client;

import io.jarnetes.base.tls.Tls;
import io.jarnetes.text.pem.Pem;
import io.netty.handler.ssl.SslContext;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** TLS contexts of a client from PEM files. */
public final class ClientTls {
    private ClientTls() {}

    /**
     * @param ca the certificate authorities that servers are verified against
     * @param certificate the client's chain, or null for none
     * @param key its private key, or null for none
     * @throws io.jarnetes.text.pem.TlsException if a file can't be read or doesn't hold the
     *     expected certificates or key
     */
    public static SslContext fromPem(Path ca, @Nullable Path certificate, @Nullable Path key) {
        Tls.Identity identity =
                certificate == null || key == null ? null : Tls.Identity.read(certificate, key);
        return Tls.client(identity, Pem.certificates(ca), "h2");
    }
}
