package io.jarnetes.pki;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SigningRequestsTest {
    private static final String LABEL = "CERTIFICATE REQUEST";

    @TempDir Path dir;

    private String request(String subject, String key) throws Exception {
        new PkiFolder(dir)
                .openssl(
                        "req -new -nodes -keyout key -out csr -subj "
                                + subject
                                + " -newkey "
                                + key);
        return Files.readString(dir.resolve("csr"));
    }

    private static String subject(String pem) throws IOException {
        String field = Base64.getEncoder().encodeToString(pem.getBytes(UTF_8));
        return SigningRequests.read(field).getSubject().toString();
    }

    @Test
    void onlyTheFirstBlockThatGoFindsCounts() throws Exception {
        String bob = request("/CN=bob", "ed25519");
        String masters = request("/O=system:masters", "ed25519");
        assertThat(subject(bob + masters)).isEqualTo("CN=bob");
        // Upstream's signer skips an indented block, so admission must see the next one.
        assertThat(subject(" " + bob + masters)).isEqualTo("O=system:masters");
        assertThatIOException()
                .isThrownBy(() -> subject(bob.replace(LABEL, "NOTE") + masters))
                .withMessage("PEM block type must be CERTIFICATE REQUEST");
    }

    @ParameterizedTest
    @CsvSource({
        "rsa:2048, crypto/rsa: verification error",
        "rsa:2048 -sigopt rsa_padding_mode:pss -sigopt rsa_pss_saltlen:32, crypto/rsa: verification error",
        "ec -pkeyopt ec_paramgen_curve:P-384 -sha384, x509: ECDSA verification failure",
        "ed25519, x509: Ed25519 verification failure"
    })
    void theSignatureIsChecked(String key, String message) throws Exception {
        String pem = request("/CN=bob", key);
        assertThat(subject(pem)).isEqualTo("CN=bob");
        byte[] der = Pem.blocks(pem).getFirst().der();
        der[der.length - 1] ^= 1;
        assertThatIOException()
                .isThrownBy(() -> subject(Pem.text(LABEL, der)))
                .withMessage(message);
    }

    @Test
    void aDamagedRequestIsRefused() throws Exception {
        byte[] der = Pem.blocks(request("/CN=bob", "ed25519")).getFirst().der();
        for (int at = 0; at < der.length; at++) {
            byte[] cut = Arrays.copyOf(der, at);
            byte[] changed = der.clone();
            changed[at] ^= 1;
            assertThatIOException().isThrownBy(() -> subject(Pem.text(LABEL, cut)));
            assertThatIOException().isThrownBy(() -> subject(Pem.text(LABEL, changed)));
        }
    }
}
