package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.options.ApiServerConfig;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Handshake;
import io.jarnetes.tests.support.OpenSsl;
import io.jarnetes.text.pem.Pem;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --etcd-certfile} and {@code --etcd-keyfile}. */
class EtcdCredentialsTest {

    private static final String KEY = "EC -pkeyopt ec_paramgen_curve:P-256";

    @TempDir Path dir;

    @Test
    void aReplacedCertificateIsUsedForTheNextConnection() throws Exception {
        OpenSsl.certificate(dir, "ca", KEY, "ca", 3, "basicConstraints=CA:TRUE");
        for (String name : List.of("etcd", "one", "two")) {
            OpenSsl.certificate(dir, name, KEY, "ca", 3, "subjectAltName=DNS:localhost");
        }
        place("one");
        List<X509Certificate> authorities = Pem.certificates(dir.resolve("ca.crt"));
        SslContext etcd =
                Tls.server(
                        Tls.Identity.read(dir.resolve("etcd.crt"), dir.resolve("etcd.key")),
                        authorities,
                        ClientAuth.REQUIRE,
                        "h2");
        SslContext client =
                Objects.requireNonNull(
                        EtcdConnector.tls(
                                new ApiServerConfig.Etcd(
                                        List.of("https://localhost:2379"),
                                        dir.resolve("ca.crt"),
                                        dir.resolve("own.crt"),
                                        dir.resolve("own.key"),
                                        "/registry",
                                        "application/json",
                                        null,
                                        false,
                                        Duration.ofHours(1),
                                        Duration.ofMinutes(1),
                                        Duration.ZERO,
                                        Duration.ofSeconds(2),
                                        Duration.ofSeconds(2),
                                        List.of())));
        assertThat(
                        Handshake.between(
                                        alloc -> Tls.serverHandler(etcd, alloc),
                                        client,
                                        "localhost")
                                .client())
                .isEqualTo("CN=one");
        place("two");
        Eventually.until(
                "the new certificate",
                () ->
                        Handshake.between(
                                        alloc -> Tls.serverHandler(etcd, alloc),
                                        client,
                                        "localhost")
                                .client()
                                .equals("CN=two"));
    }

    private void place(String name) throws Exception {
        for (String ending : List.of(".crt", ".key")) {
            Files.copy(
                    dir.resolve(name + ending),
                    dir.resolve("own" + ending),
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
