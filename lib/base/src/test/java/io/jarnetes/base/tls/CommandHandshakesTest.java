package io.jarnetes.base.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.JavaCommand;
import io.jarnetes.tests.support.OpenSsl;
import io.jarnetes.text.pem.Pem;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The handshakes of a JVM that has asked for {@link io.jarnetes.base.tls.p256.P256Provider}, as our
 * commands do. The server runs in the tests' JVM, with only the JDK's providers.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("integration")
class CommandHandshakesTest {
    private static final Map<String, String> KINDS =
            Map.of(
                    "p256", "EC -pkeyopt ec_paramgen_curve:P-256",
                    "p384", "EC -pkeyopt ec_paramgen_curve:P-384",
                    "rsa", "RSA -pkeyopt rsa_keygen_bits:2048",
                    "ed25519", "ED25519");
    private static final String AUTHORITY = "basicConstraints=CA:TRUE";
    private static final String NAMES = "subjectAltName=IP:127.0.0.1,IP:::1,DNS:my_etcd";
    private static final String HOST = "127.0.0.1";

    private Path dir;
    private Process client;

    /** Reads lines with a kind, a port and a host. Prints the outcome of a handshake for each. */
    static final class Command {
        private Command() {}

        public static void main(String[] args) throws IOException, GeneralSecurityException {
            var lines = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] words = line.split(" ", -1);
                Path folder = Path.of(args[0], words[0]);
                Tls.Identity identity = identity(folder, "leaf");
                SocketTls tls = new SocketTls(identity, authority(folder));
                int port = Integer.parseInt(words[1]);
                try (Socket plain = new Socket(HOST, port);
                        Socket secure = tls.connect(plain, words[2], port)) {
                    boolean served = secure.getInputStream().read() == 1;
                    System.out.println(served ? "served " + signer(identity) : "closed");
                } catch (IOException e) {
                    System.out.println(TlsFailures.text(e));
                }
            }
        }

        private static String signer(Tls.Identity identity) throws GeneralSecurityException {
            if (!identity.key().getAlgorithm().equals("EC")) {
                return "without ECDSA";
            }
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(identity.key());
            return "with " + signature.getProvider().getName();
        }
    }

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        dir = temporary;
        for (var kind : KINDS.entrySet()) {
            Path folder = Files.createDirectory(dir.resolve(kind.getKey()));
            String key = kind.getValue();
            // The second CA has the name of the first, and another key.
            OpenSsl.certificate(folder, "ca", key, "ca", 3, AUTHORITY);
            OpenSsl.certificate(folder, "forged", key, "ca", 3, NAMES);
            OpenSsl.certificate(folder, "ca", key, "ca", 3, AUTHORITY);
            OpenSsl.certificate(folder, "leaf", key, "ca", 3, NAMES);
            OpenSsl.certificate(
                    folder, "client", key, "ca", 3, NAMES + "\nextendedKeyUsage=clientAuth");
        }
        List<String> command =
                JavaCommand.fromClassPath(List.of("-Djarnetes.p256=true"), Command.class.getName());
        client =
                new ProcessBuilder(
                                Stream.concat(command.stream(), Stream.of(dir.toString())).toList())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
    }

    @AfterAll
    void stop() throws InterruptedException {
        if (client != null) {
            client.destroyForcibly().waitFor();
        }
    }

    private static Tls.Identity identity(Path folder, String name) {
        return Tls.Identity.read(folder.resolve(name + ".crt"), folder.resolve(name + ".key"));
    }

    private static List<X509Certificate> authority(Path folder) {
        return Pem.certificates(folder.resolve("ca.crt"));
    }

    /**
     * Returns the client's outcome.
     *
     * @param groups those that the server takes for the key exchange; none for all
     */
    private synchronized String handshake(
            String kind, String version, Tls.Identity server, String host, String... groups)
            throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                new KeyManager[] {new OneKey(server)},
                new TrustManager[] {Tls.trust(authority(dir.resolve(kind)), false)},
                null);
        try (var listener =
                (SSLServerSocket)
                        context.getServerSocketFactory()
                                .createServerSocket(0, 1, InetAddress.getByName(HOST))) {
            SSLParameters parameters = listener.getSSLParameters();
            parameters.setProtocols(new String[] {version});
            parameters.setNeedClientAuth(true);
            if (groups.length > 0) {
                parameters.setNamedGroups(groups);
            }
            listener.setSSLParameters(parameters);
            Thread.startVirtualThread(
                    new FutureTask<>(() -> {
                        try (Socket socket = listener.accept()) {
                            socket.getOutputStream().write(1);
                            return socket.getInputStream().read();
                        }
                    }));
            client.outputWriter().write(kind + " " + listener.getLocalPort() + " " + host + "\n");
            client.outputWriter().flush();
            return client.inputReader().readLine();
        }
    }

    static Stream<Arguments> kindsAndVersions() {
        return KINDS.keySet().stream()
                .sorted()
                .flatMap(kind ->
                        Stream.of(Arguments.of(kind, "TLSv1.3"), Arguments.of(kind, "TLSv1.2")));
    }

    @ParameterizedTest
    @MethodSource("kindsAndVersions")
    void bothSidesAcceptEachOther(String kind, String version) throws Exception {
        assertThat(handshake(kind, version, identity(dir.resolve(kind), "leaf"), HOST))
                .isEqualTo(
                        switch (kind) {
                            case "p256" -> "served with JarnetesP256";
                            case "p384" -> "served with SunEC";
                            default -> "served without ECDSA";
                        });
    }

    @ParameterizedTest
    @MethodSource("kindsAndVersions")
    void wrongServersAreRefused(String kind, String version) throws Exception {
        Path folder = dir.resolve(kind);
        Tls.Identity leaf = identity(folder, "leaf");
        Tls.Identity forged = identity(folder, "forged");
        assertThat(handshake(kind, version, forged, HOST))
                .contains("x509: certificate signed by unknown authority (possibly because of");
        assertThat(handshake(kind, version, new Tls.Identity(leaf.chain(), forged.key()), HOST))
                .containsPattern("Invalid (CertificateVerify|ECDH ServerKeyExchange) signature");
        assertThat(handshake(kind, version, identity(folder, "client"), HOST))
                .endsWith("x509: certificate specifies an incompatible key usage");
        assertThat(handshake(kind, version, leaf, "127.0.0.2"))
                .endsWith("x509: certificate is valid for 127.0.0.1, ::1, not 127.0.0.2");
    }

    @ParameterizedTest
    @CsvSource({
        "TLSv1.3, secp256r1",
        "TLSv1.3, secp384r1",
        "TLSv1.2, secp256r1",
        "TLSv1.2, secp384r1"
    })
    void keysAreExchangedOnAnyCurve(String version, String group) throws Exception {
        assertThat(handshake("rsa", version, identity(dir.resolve("rsa"), "leaf"), HOST, group))
                .startsWith("served");
    }

    @ParameterizedTest
    @CsvSource({
        "::1, true",
        "[::1], true",
        "0:0:0:0:0:0:0:1, true",
        "::1%lo, true",
        "::2, false",
        "0.0.0.1, false",
        "127.1, false",
        "127.0.0.1%lo, false",
        "my_etcd, true",
        "your_etcd, false",
        "localhost, false"
    })
    void aHostMatchesInAnyNotation(String host, boolean matches) throws Exception {
        assertThat(handshake("p256", "TLSv1.3", identity(dir.resolve("p256"), "leaf"), host))
                .contains(matches ? "served" : "x509: certificate is ");
    }
}
