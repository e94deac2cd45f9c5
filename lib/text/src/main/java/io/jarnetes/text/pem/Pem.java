package io.jarnetes.text.pem;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Certificates and keys in PEM (RFC 7468). Private keys may be PKCS#8 ({@code PRIVATE KEY}), PKCS#1
 * ({@code RSA PRIVATE KEY}) or SEC 1 ({@code EC PRIVATE KEY}), as openssl and Go write them.
 *
 * <p>Files may also contain other blocks, text in any encoding, and a byte order mark.
 */
public final class Pem {

    private static final String BEGIN = "-----BEGIN ";
    private static final String END = "-----END ";
    private static final String DASHES = "-----";
    private static final int LINE_LENGTH = 64;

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
        String body = Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(der);
        return BEGIN + label + DASHES + "\n" + body + "\n" + END + label + DASHES + "\n";
    }

    /**
     * All blocks of a text, in order. As in Go, text between them is skipped, and so are incomplete
     * blocks and those that aren't valid base64.
     */
    public static List<Block> blocks(String text) {
        List<Block> blocks = new ArrayList<>();
        int from = 0;
        for (int end = text.indexOf(END); end >= 0; end = text.indexOf(END, from)) {
            // Takes the last BEGIN before this END: an earlier one has lost its own END.
            int begin = text.lastIndexOf(BEGIN, end);
            if (begin >= from) {
                Block block = block(text, begin + BEGIN.length(), end);
                if (block != null) {
                    blocks.add(block);
                }
            }
            from = end + END.length();
        }
        return blocks;
    }

    private static @Nullable Block block(String text, int from, int end) {
        int dashes = text.indexOf(DASHES, from);
        if (dashes < 0 || dashes >= end) {
            return null;
        }
        String label = text.substring(from, dashes);
        if (!text.startsWith(label + DASHES, end + END.length())) {
            return null;
        }
        List<String> headers = new ArrayList<>();
        StringBuilder base64 = new StringBuilder(end - dashes);
        text.substring(dashes + DASHES.length(), end)
                .lines()
                .forEach(line -> {
                    if (line.indexOf(':') >= 0) {
                        headers.add(line);
                    } else {
                        line.chars()
                                .filter(c -> !Character.isWhitespace(c))
                                .forEach(c -> base64.append((char) c));
                    }
                });
        try {
            return new Block(label, headers, Base64.getDecoder().decode(base64.toString()));
        } catch (IllegalArgumentException e) {
            return null;
        }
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
        for (Block block : blocks(text)) {
            if (block.label.equals("CERTIFICATE")) {
                certificates.add(certificate(block, source));
            }
        }
        if (certificates.isEmpty()) {
            throw new TlsException(
                    source + " holds no certificate; a PEM block CERTIFICATE is needed");
        }
        return certificates;
    }

    private static X509Certificate certificate(Block block, String source) {
        try {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(block.der));
        } catch (GeneralSecurityException e) {
            throw new TlsException("a certificate in " + source + " can't be parsed", e);
        }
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
        return key(pkcs8Bytes(text, source), source);
    }

    /** The first private key of a text as PKCS#8, with its optional fields. */
    static byte[] pkcs8Bytes(String text, String source) {
        for (Block block : blocks(text)) {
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

    static PrivateKey key(byte[] pkcs8, String source) {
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
        for (Block block : blocks(read(file))) {
            PublicKey key = publicKey(block, file);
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

    private static @Nullable PublicKey publicKey(Block block, Path file) {
        try {
            if (block.label.equals("CERTIFICATE")) {
                return certificate(block, file.toString()).getPublicKey();
            }
            return block.isPrivateKey()
                    ? PrivateKeys.publicHalf(PrivateKeys.pkcs8(block.der))
                    : publicKey(block.der);
        } catch (IllegalArgumentException | TlsException e) {
            return null;
        }
    }

    private static @Nullable PublicKey publicKey(byte[] der) {
        for (String algorithm : List.of("EC", "RSA")) {
            try {
                return KeyFactory.getInstance(algorithm)
                        .generatePublic(new X509EncodedKeySpec(der));
            } catch (GeneralSecurityException e) {
                // Tries the next algorithm.
            }
        }
        return null;
    }

    /**
     * The text of a file that contains PEM. Bytes that aren't UTF-8 are replaced, since they can
     * only be outside the blocks.
     *
     * @throws TlsException when the file can't be read
     */
    public static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new TlsException("open " + file + ": " + reason(e), e);
        }
    }

    private static String reason(IOException e) {
        return switch (e) {
            case java.nio.file.NoSuchFileException missing -> "no such file or directory";
            case java.nio.file.AccessDeniedException denied -> "permission denied";
            default -> String.valueOf(e.getMessage());
        };
    }
}
