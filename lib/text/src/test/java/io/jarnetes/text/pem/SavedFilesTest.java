package io.jarnetes.text.pem;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedFilesTest {
    @ParameterizedTest
    @ValueSource(strings = {"EC", "Ed25519"})
    void keysSurviveEditorsAndShells(String algorithm) throws Exception {
        KeyPair keys = KeyPairGenerator.getInstance(algorithm).generateKeyPair();
        String key = Pem.text("PRIVATE KEY", keys.getPrivate().getEncoded());
        String other = Pem.text("PUBLIC KEY", keys.getPublic().getEncoded());
        for (String saved :
                List.of(
                        "\ufeff" + key,
                        key.indent(4),
                        key.replace("\n", "\r\n"),
                        key.replace('\n', ' '),
                        other.strip() + key.strip())) {
            assertThat(Pem.privateKey(saved, "the file")).isEqualTo(keys.getPrivate());
            assertThat(Pem.publicKey(saved, "the file")).isEqualTo(keys.getPublic());
        }
    }
}
