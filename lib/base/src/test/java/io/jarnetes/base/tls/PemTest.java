package io.jarnetes.base.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.tests.support.OpenSsl;
import io.jarnetes.text.pem.KeyMatch;
import io.jarnetes.text.pem.Pem;
import io.jarnetes.text.pem.TlsException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files as people and openssl write them. */
class PemTest {

    @TempDir static Path dir;

    @BeforeAll
    static void files() throws Exception {
        OpenSsl.run(dir, "ecparam -name secp384r1 -genkey -out ec.key");
        OpenSsl.run(dir, "req -x509 -new -key ec.key -subj /CN=a -days 3 -text -out ec.crt");
        OpenSsl.run(dir, "genrsa -traditional -out rsa.key 2048");
        OpenSsl.run(dir, "req -x509 -new -key rsa.key -subj /CN=b -days 3 -out rsa.crt");
        OpenSsl.run(dir, "ec -in ec.key -pubout -out ec.pub");
    }

    private static String text(String name) {
        return Pem.read(dir.resolve(name));
    }

    @Test
    void anUnreadableFileIsNamedOnce() throws Exception {
        Path huge = Files.write(dir.resolve("huge.crt"), new byte[(32 << 20) + 1]);
        assertThatThrownBy(() -> Pem.read(huge))
                .hasMessageStartingWith(huge + " is larger than 32 MiB");
        for (Path file : List.of(huge, dir, huge.resolve("below"), dir.resolve("none"))) {
            assertThatThrownBy(() -> Pem.read(file))
                    .isInstanceOf(TlsException.class)
                    .message()
                    .containsOnlyOnce(file.toString());
        }
    }

    /** A file with key, parameters, certificates and remarks, a byte order mark and CRLF. */
    @Test
    void otherBlocksOfAFileAreIgnored() throws Exception {
        String all =
                "\ufeff# Sch\u00fcssel\n"
                        + text("ec.key")
                        + "-----BEGIN CERTIFICATE-----\nlost its end\n"
                        + text("ec.crt")
                        + "zwischen\n"
                        + text("rsa.crt");
        Path file = dir.resolve("all.pem");
        Files.write(file, all.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8));
        assertThat(Tls.Identity.read(file, file).chain()).hasSize(2);
        Files.write(file, all.getBytes(StandardCharsets.ISO_8859_1));
        assertThat(Tls.Identity.read(file, file).chain()).hasSize(2);
    }

    @Test
    void publicKeysAreReadFromKeysAndCertificates() throws Exception {
        PublicKey ec = Pem.certificates(dir.resolve("ec.crt")).getFirst().getPublicKey();
        PublicKey rsa = Pem.certificates(dir.resolve("rsa.crt")).getFirst().getPublicKey();
        OpenSsl.run(dir, "ec -in ec.key -no_public -out bare.key");
        OpenSsl.run(dir, "pkcs8 -topk8 -nocrypt -in ec.key -out ec8.key");
        for (String name : List.of("ec.key", "bare.key", "ec8.key", "ec.pub", "ec.crt")) {
            assertThat(Pem.publicKeys(dir.resolve(name))).as(name).containsExactly(ec);
        }
        Path several = dir.resolve("several");
        Files.writeString(several, text("rsa.key") + text("ec.pub") + text("rsa.crt"));
        assertThat(Pem.publicKeys(several)).containsExactly(rsa, ec, rsa);
        OpenSsl.run(dir, "genpkey -algorithm ed25519 -out ed.key");
        assertThatThrownBy(() -> Pem.publicKeys(dir.resolve("ed.key")))
                .hasMessageEndingWith("data does not contain any valid RSA or ECDSA public keys");
    }

    @Test
    void aKeyWithoutItsPublicHalfIsMatchedToo() throws Exception {
        OpenSsl.run(dir, "ec -in ec.key -no_public -out own.key");
        OpenSsl.run(dir, "ecparam -name secp384r1 -genkey -out other.key");
        OpenSsl.run(dir, "ec -in other.key -no_public -out others.key");
        assertThat(KeyMatch.complaint(text("ec.crt"), text("own.key"))).isNull();
        for (String other : List.of("other.key", "others.key")) {
            assertThat(KeyMatch.complaint(text("ec.crt"), text(other)))
                    .isEqualTo("tls: private key does not match public key");
        }
    }

    /** Go's {@code tls.X509KeyPair} tries all three forms, whatever the label says. */
    @Test
    void theLabelOfAKeyMayNameAnotherForm() {
        for (String name : List.of("ec.key", "rsa.key")) {
            String relabelled = text(name).replaceAll("(EC|RSA) PRIVATE", "PRIVATE");
            assertThat(Pem.privateKey(relabelled, name))
                    .isEqualTo(Pem.privateKey(text(name), name));
        }
    }

    @Test
    void anEncryptedKeyIsRefusedWithTheRemedy() throws Exception {
        for (String form : List.of("ec -in ec.key", "pkcs8 -topk8 -in ec.key")) {
            String cipher = form.startsWith("ec") ? " -aes128" : " -v2 aes128";
            OpenSsl.run(dir, form + cipher + " -passout pass:abcd -out locked.key");
            assertThatThrownBy(() -> Pem.privateKey(dir.resolve("locked.key")))
                    .isInstanceOf(TlsException.class)
                    .hasMessageContaining("encrypted")
                    .hasMessageContaining("openssl pkey");
        }
    }

    /**
     * If there are several common names, the last one counts; a part of a name may have several
     * attributes.
     */
    @Test
    void subjectsAreReadAsGoReadsThem() throws Exception {
        OpenSsl.run(
                dir,
                "req -x509 -new -key ec.key -multivalue-rdn -days 3 -out names.crt"
                        + " -subj /CN=root/O=one/CN=aa+CN=b+O=two/O=three");
        var certificate = Pem.certificates(dir.resolve("names.crt")).getFirst();
        assertThat(Subjects.commonName(certificate)).isEqualTo("aa");
        assertThat(Subjects.organizations(certificate)).containsExactly("one", "two", "three");
    }
}
