package io.jarnetes.base.tls;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.tests.support.RandomInput;
import io.jarnetes.text.pem.Pem;
import io.jarnetes.text.pem.TlsException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damaged PEM, and damaged DER inside of valid PEM. */
@Tag("random")
class RandomPemTest {
    private final String certificate = Pem.read(Path.of("src/test/testdata/example.crt"));
    private final List<KeyPair> pairs;

    RandomPemTest() throws GeneralSecurityException {
        pairs = List.of(pair("RSA", 512), pair("EC", 256), pair("Ed25519", 255));
    }

    private static KeyPair pair(String algorithm, int bits) throws GeneralSecurityException {
        SecureRandom seeded = SecureRandom.getInstance("SHA1PRNG");
        seeded.setSeed(1);
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits, seeded);
        return generator.generateKeyPair();
    }

    @Test
    void blocks() {
        RandomInput.ofText(
                        "PEM",
                        List.of(certificate, Pem.text("A", new byte[4]).repeat(2)),
                        List.of(
                                "-----BEGIN A-----",
                                "\n-----END ",
                                "-----",
                                "\r\n",
                                "a: b\n",
                                "=",
                                " "))
                .refusedWith(TlsException.class)
                .feedText(
                        500,
                        text -> {
                            Pem.blocks(text);
                            Pem.certificates(text, "file");
                        });
    }

    @Test
    void certificates() {
        String nameless = Pem.read(Path.of("src/test/testdata/nameless.crt"));
        RandomInput.ofBytes(
                        "certificates",
                        Pem.blocks(certificate + nameless).stream().map(Pem.Block::der).toList())
                .refusedWith(TlsException.class)
                .feed(1000, der -> Pem.publicKey(Pem.text("CERTIFICATE", der), "file"));
    }

    @Test
    void publicKeys() {
        RandomInput.ofBytes(
                        "public keys",
                        pairs.stream().map(pair -> pair.getPublic().getEncoded()).toList())
                .refusedWith(TlsException.class)
                .feed(1000, der -> Pem.publicKey(Pem.text("PUBLIC KEY", der), "file"));
    }

    @Test
    void privateKeys() {
        List<byte[]> keys = new ArrayList<>();
        for (KeyPair pair : pairs) {
            keys.add(pair.getPrivate().getEncoded());
            // PKCS#8 wraps the key in its older form.
            keys.add(PrivateKeyInfo.getInstance(keys.getLast()).getPrivateKey().getOctets());
        }
        RandomInput.ofBytes("private keys", keys)
                .refusedWith(TlsException.class)
                .feed(500, der -> Pem.keyPair(Pem.text("PRIVATE KEY", der), "file"));
    }

    @Test
    void deepNestingIsRefused() {
        String nested = Pem.text("CERTIFICATE", HexFormat.of().parseHex("3080".repeat(100_000)));
        assertThatThrownBy(() -> Pem.certificates(nested, "file")).isInstanceOf(TlsException.class);
    }
}
