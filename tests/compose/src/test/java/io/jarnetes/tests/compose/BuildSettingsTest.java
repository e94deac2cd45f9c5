package io.jarnetes.tests.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.pki.Algorithm;
import io.jarnetes.pki.CertificateAuthority;
import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What the image's build makes of a company's proxy and of the folder build-settings. */
@EnabledOnOs(OS.LINUX)
class BuildSettingsTest {

    @TempDir Path dir;

    private Tools.Result script(String name, String proxy) {
        return Tools.of(
                        Map.of(
                                "https_proxy",
                                proxy,
                                "HTTPS_PROXY",
                                "",
                                "no_proxy",
                                "a, .b",
                                "SCRIPT",
                                Checkout.path("hack/lib/image/" + name).toString(),
                                "DIR",
                                dir.toString()))
                .run("bash \"$SCRIPT\" \"$DIR\" \"$DIR/out\" 2>&1");
    }

    @Test
    void mavenGetsTheProxyUnlessThereAreSettings() throws IOException {
        assertThat(script("maven-settings", "").output()).isEqualToIgnoringNewLines("<settings/>");
        assertThat(script("maven-settings", "http://me:p%40%3C&\\n@proxy.example:3128/").output())
                .contains(
                        "<host>proxy.example</host>",
                        "<port>3128</port>",
                        "<username>me</username>",
                        "<password>p@&lt;&amp;\\n</password>",
                        "<nonProxyHosts>a|*.b</nonProxyHosts>");
        assertThat(script("maven-settings", "socks5://me:secret@proxy.example/x"))
                .satisfies(refused -> assertThat(refused.status()).isOne())
                .satisfies(refused ->
                        assertThat(refused.output())
                                .contains("HTTPS_PROXY")
                                .doesNotContain("secret"));

        Files.writeString(dir.resolve("settings.xml"), "own");
        assertThat(script("maven-settings", "proxy.example:1").output())
                .isEqualToIgnoringNewLines("own");
    }

    @Test
    void everyCertificateGetsItsOwnPemFile() throws Exception {
        X509Certificate ca =
                CertificateAuthority.create(
                                "CA",
                                false,
                                Algorithm.ECDSA_P256.generate(),
                                Duration.ofDays(1),
                                Clock.systemUTC(),
                                new SecureRandom())
                        .certificate();
        String pem = Pem.text("CERTIFICATE", ca.getEncoded());
        Files.writeString(
                dir.resolve("a bundle.pem"),
                ("\ufeff" + pem + "subject=CA\n" + pem).replace("\n", "\r\n"));
        Files.write(dir.resolve("exported.CER"), ca.getEncoded());

        assertThat(script("authorities", "").status()).isZero();
        try (Stream<Path> files = Files.list(dir.resolve("out"))) {
            assertThat(files.map(file -> Pem.certificates(Pem.read(file), "a copy").getFirst()))
                    .containsExactly(ca, ca, ca);
        }

        Files.writeString(dir.resolve("wrong.crt"), "hello");
        assertThat(script("authorities", "").output()).contains("wrong.crt", "no certificate");
    }
}
