package io.jarnetes.text.pem;

import io.jarnetes.text.SavedText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CRLException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.jspecify.annotations.Nullable;

/**
 * Certificates and keys in PEM (RFC 7468). Private keys may be PKCS#8 ({@code PRIVATE KEY}), PKCS#1
 * ({@code RSA PRIVATE KEY}) or SEC 1 ({@code EC PRIVATE KEY}), as openssl and Go write them.
 *
 * <p>Files may also contain other blocks, text in any encoding, and a byte order mark.
 */
public final class Pem {

    private Pem() {}

    /**
     * One PEM block.
     *
     * @param label the text after BEGIN
     * @param headers the lines with a colon before the content (RFC 1421), usually none
     * @param der the bytes inside
     */
    public record Block(String label, List<String> headers, byte[] der) {

        public Block {
            headers = List.copyOf(headers);
        }

        /** The content as a certificate, whatever the label says; empty if it isn't one. */
        public Optional<X509Certificate> certificate() {
            try {
                return Optional.of(Certificates.parse(der));
            } catch (CertificateException e) {
                return Optional.empty();
            }
        }

        public boolean isCertificate() {
            return label.equals("CERTIFICATE");
        }

        boolean isPrivateKey() {
            return label.equals("PRIVATE KEY") || label.endsWith(" PRIVATE KEY");
        }

        private boolean isEncrypted() {
            return label.equals("ENCRYPTED PRIVATE KEY")
                    || headers.stream().anyMatch(header -> header.contains("ENCRYPTED"));
        }
    }

    /** A block as openssl writes it. */
    public static String text(String label, byte[] der) {
        return Blocks.write(label, der);
    }

    /**
     * The blocks that Go finds in a text, in order; other text and damaged blocks are skipped.
     * Unlike the methods that read keys and certificates, this repairs nothing: what we admit to
     * the API, upstream's programs must read the same way.
     */
    public static List<Block> blocks(String text) {
        return Blocks.read(text);
    }

    /**
     * The certificates of a file, in its order.
     *
     * @throws TlsException when the file can't be read or holds none
     */
    public static List<X509Certificate> certificates(Path file) {
        return certificates(read(file), file.toString());
    }

    /** The certificates of a text; {@code source} names it in errors. */
    public static List<X509Certificate> certificates(String text, String source) {
        List<X509Certificate> certificates = new ArrayList<>();
        for (Block block : Blocks.readRepaired(text)) {
            if (block.isCertificate()) {
                certificates.add(
                        block.certificate()
                                .orElseThrow(() ->
                                        new TlsException(
                                                "a certificate in "
                                                        + source
                                                        + " can't be parsed")));
            }
        }
        if (certificates.isEmpty()) {
            throw new TlsException(
                    source + " holds no certificate; a PEM block CERTIFICATE is needed");
        }
        return certificates;
    }

    /** The certificates of a text that can be parsed. Go skips the others too. */
    public static List<X509Certificate> usableCertificates(String text) {
        return Blocks.readRepaired(text).stream()
                .filter(Block::isCertificate)
                .flatMap(block -> block.certificate().stream())
                .toList();
    }

    /** The first revocation list in the content of a file, which is PEM or DER. */
    public static X509CRL revocations(byte[] content) throws CRLException, CertificateException {
        byte[] der =
                Blocks.readRepaired(new String(content, StandardCharsets.UTF_8)).stream()
                        .filter(block -> block.label.equals("X509 CRL"))
                        .map(Block::der)
                        .findFirst()
                        .orElse(content);
        return (X509CRL)
                CertificateFactory.getInstance("X.509").generateCRL(new ByteArrayInputStream(der));
    }

    /**
     * The first private key of a file.
     *
     * @throws TlsException when the file can't be read or holds none
     */
    public static PrivateKey privateKey(Path file) {
        return privateKey(read(file), file.toString());
    }

    /** The first private key of a text; {@code source} names it in errors. */
    public static PrivateKey privateKey(String text, String source) {
        return key(pkcs8(text, source), source);
    }

    /** The first private key of a text with its public half; {@code source} names it in errors. */
    public static KeyPair keyPair(String text, String source) {
        PrivateKeyInfo pkcs8 = pkcs8(text, source);
        try {
            return new KeyPair(PublicKeys.derive(pkcs8), PrivateKeys.parse(pkcs8));
        } catch (IllegalArgumentException e) {
            throw unusable(source, e);
        }
    }

    /** The first private key of a text as PKCS#8, with its optional fields. */
    static PrivateKeyInfo pkcs8(String text, String source) {
        for (Block block : Blocks.readRepaired(text)) {
            if (block.isEncrypted()) {
                throw new TlsException(
                        "the private key in "
                                + source
                                + " is encrypted with a passphrase; decrypt it with `openssl pkey"
                                + " -in FILE -out NEW-FILE`");
            }
            if (block.isPrivateKey()) {
                try {
                    return PrivateKeys.pkcs8(block.der);
                } catch (IllegalArgumentException e) {
                    throw unusable(source, e);
                }
            }
        }
        throw new TlsException(
                source + " holds no private key; PEM in PKCS#8, PKCS#1 or SEC 1 is needed");
    }

    static PrivateKey key(PrivateKeyInfo pkcs8, String source) {
        try {
            return PrivateKeys.parse(pkcs8);
        } catch (IllegalArgumentException e) {
            throw unusable(source, e);
        }
    }

    private static TlsException unusable(String source, IllegalArgumentException e) {
        return new TlsException(
                "the private key in " + source + " can't be used: " + e.getMessage(), e);
    }

    /**
     * The public keys of a file, as {@code --service-account-key-file} takes them: RSA and EC keys
     * from {@code PUBLIC KEY} blocks, from certificates, and the public halves of private keys.
     * Other blocks are skipped.
     *
     * @throws TlsException when the file can't be read or holds none
     */
    public static List<PublicKey> publicKeys(Path file) {
        List<PublicKey> keys = new ArrayList<>();
        for (Block block : Blocks.readRepaired(read(file))) {
            PublicKey key = publicKey(block);
            if (key != null && List.of("RSA", "EC").contains(key.getAlgorithm())) {
                keys.add(key);
            }
        }
        if (keys.isEmpty()) {
            throw new TlsException(
                    "error reading public key file "
                            + file
                            + ": data does not contain any valid RSA or ECDSA public keys");
        }
        return keys;
    }

    /** The first public key of a text, also from a certificate or a private key. */
    public static PublicKey publicKey(String text, String source) {
        for (Block block : Blocks.readRepaired(text)) {
            PublicKey key = publicKey(block);
            if (key != null) {
                return key;
            }
        }
        throw new TlsException(source + " holds no RSA, EC or Ed25519 public key in PEM");
    }

    private static @Nullable PublicKey publicKey(Block block) {
        if (block.isCertificate()) {
            return block.certificate().map(X509Certificate::getPublicKey).orElse(null);
        }
        try {
            return block.isPrivateKey()
                    ? PublicKeys.derive(PrivateKeys.pkcs8(block.der))
                    : PublicKeys.parse(block.der);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /**
     * The text of a file that contains PEM. Bytes that aren't UTF-8 are replaced, since they can
     * only be outside the blocks.
     *
     * @throws TlsException when the file can't be read, or is too large
     */
    public static String read(Path file) {
        try {
            return SavedText.decodeLeniently(SavedText.bytes(file));
        } catch (FileSystemException e) {
            throw new TlsException("open " + file + ": " + reason(e), e);
        } catch (IOException e) {
            // The message names the file.
            throw new TlsException(String.valueOf(e.getMessage()), e);
        }
    }

    private static String reason(FileSystemException e) {
        return switch (e) {
            case java.nio.file.NoSuchFileException missing -> "no such file or directory";
            case java.nio.file.AccessDeniedException denied -> "permission denied";
            default -> String.valueOf(e.getReason());
        };
    }
}
