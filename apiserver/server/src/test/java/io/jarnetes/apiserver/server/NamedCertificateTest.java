package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.tls.AnyCertificate;
import io.jarnetes.pki.SelfSigned;
import io.jarnetes.tests.support.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code --tls-sni-cert-key}: each client sees the certificate of the host that it asks for. */
@Timeout(60)
class NamedCertificateTest {

    @TempDir Path dir;

    private String files(String name) {
        Path certificate = dir.resolve("c" + name.length());
        Path key = dir.resolve("k" + name.length());
        SelfSigned.ensure(certificate, key, List.of(name), Clock.systemUTC(), new SecureRandom());
        return certificate + "," + key;
    }

    static String shown(ServedApi api, String host) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new AnyCertificate()}, new SecureRandom());
        int port = api.url().getPort();
        try (SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setServerNames(List.of(new SNIHostName(host)));
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            X509Certificate leaf = (X509Certificate) socket.getSession().getPeerCertificates()[0];
            return leaf.getSubjectAlternativeNames().iterator().next().get(1).toString();
        }
    }

    @Test
    void aHostHasItsOwnCertificate() throws Exception {
        try (ServedApi api =
                new ServedApi(
                        dir,
                        "--tls-sni-cert-key=" + files("api.example.com"),
                        "--tls-sni-cert-key=" + files("other") + ":*.example.org")) {
            assertThat(shown(api, "API.example.com")).isEqualTo("api.example.com");
            assertThat(shown(api, "x.example.org")).isEqualTo("other");
            assertThat(shown(api, "example.net")).isNotIn("api.example.com", "other");
            // A name of the same length replaces the first pair of files.
            Files.delete(dir.resolve("c" + "api.example.com".length()));
            files("new.example.com");
            Eventually.until(
                    "the new name", () -> shown(api, "new.example.com").equals("new.example.com"));
            assertThat(shown(api, "api.example.com")).isNotIn("api.example.com", "new.example.com");
        }
    }
}
