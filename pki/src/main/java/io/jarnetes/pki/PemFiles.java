package io.jarnetes.pki;

import io.jarnetes.os.Platform;
import io.jarnetes.text.SavedText;
import io.jarnetes.text.pem.KeyMatch;
import io.jarnetes.text.pem.Pem;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.jspecify.annotations.Nullable;

/** Certificates and keys as PEM files (RFC 7468); keys in PKCS #8, mode 0600. */
final class PemFiles {

    private static final long COMMIT_LIMIT_NANOS = 2_000_000_000;

    private PemFiles() {}

    static String pem(X509Certificate certificate) {
        try {
            return Pem.text("CERTIFICATE", certificate.getEncoded());
        } catch (GeneralSecurityException e) {
            throw new PkiException("a certificate can't be written", e);
        }
    }

    /** The private key; if it is an EC key, with its public half, as openssl and Go write it. */
    static String pem(KeyPair keys) {
        byte[] der = keys.getPrivate().getEncoded();
        return Pem.text(
                "PRIVATE KEY",
                keys.getPrivate() instanceof ECPrivateKey key
                        ? withPoint(der, key, keys.getPublic())
                        : der);
    }

    /**
     * The private key in the form that most programs read. Java clients take an EC key in PKCS #8
     * for an RSA key, and recognise it only by the label of SEC 1.
     */
    static String portablePem(KeyPair keys) {
        if (!(keys.getPrivate() instanceof ECPrivateKey key)) {
            return pem(keys);
        }
        ASN1Encodable curve =
                PrivateKeyInfo.getInstance(key.getEncoded())
                        .getPrivateKeyAlgorithm()
                        .getParameters();
        try {
            return Pem.text("EC PRIVATE KEY", sec1(key, keys.getPublic(), curve).getEncoded());
        } catch (IOException e) {
            throw new PkiException("a key can't be written", e);
        }
    }

    private static org.bouncycastle.asn1.sec.ECPrivateKey sec1(
            ECPrivateKey key, PublicKey publicKey, @Nullable ASN1Encodable curve) {
        return new org.bouncycastle.asn1.sec.ECPrivateKey(
                key.getParams().getOrder().bitLength(),
                key.getS(),
                SubjectPublicKeyInfo.getInstance(publicKey.getEncoded()).getPublicKeyData(),
                curve);
    }

    /**
     * Adds the public key (RFC 5915), so that readers needn't compute it to see whose key this is.
     */
    private static byte[] withPoint(byte[] pkcs8, ECPrivateKey key, PublicKey publicKey) {
        try {
            return new PrivateKeyInfo(
                            PrivateKeyInfo.getInstance(pkcs8).getPrivateKeyAlgorithm(),
                            sec1(key, publicKey, null))
                    .getEncoded();
        } catch (IOException e) {
            throw new PkiException("a key can't be written", e);
        }
    }

    static X509Certificate certificate(Path file) {
        return certificates(file).getFirst();
    }

    static List<X509Certificate> certificates(Path file) {
        return parse(text(file), file.toString(), Pem::certificates);
    }

    /** The certificates of a file, without anything else that it holds. */
    static String chain(Path file) {
        return certificates(file).stream().map(PemFiles::pem).collect(Collectors.joining());
    }

    static PrivateKey key(Path file) {
        return parse(text(file), file.toString(), Pem::privateKey);
    }

    /** The key of a file, with its public half from the certificate. */
    static KeyPair keys(Path file, X509Certificate certificate) {
        try {
            return new KeyPair(
                    certificate.getPublicKey(), KeyMatch.keyOf(certificate, "", text(file), ""));
        } catch (TlsException e) {
            throw new PkiException(
                    file
                            + " holds no key that matches its certificate; run `jarnetes pki repair`, or outside a data directory move both files aside and run `jarnetes pki init`");
        }
    }

    static <T> T parse(String text, String name, BiFunction<String, String, T> parser) {
        try {
            return parser.apply(text, name);
        } catch (TlsException e) {
            throw new PkiException(
                    text.isBlank() ? name + " is empty" : String.valueOf(e.getMessage()), e);
        }
    }

    static String text(Path file) {
        return SavedText.decodeLeniently(bytes(file));
    }

    private static byte[] bytes(Path file) {
        try {
            return SavedText.bytes(file);
        } catch (NoSuchFileException e) {
            throw new PkiException(file + " is missing");
        } catch (FileSystemException e) {
            throw new PkiException(file + " can't be read: " + reason(e), e);
        } catch (IOException e) {
            // The message names the file.
            throw new PkiException(String.valueOf(e.getMessage()), e);
        }
    }

    /** The file to which a link leads. Writing to the link's own name would replace the link. */
    static Path target(Path file) {
        try {
            return Files.isSymbolicLink(file) ? file.toRealPath() : file;
        } catch (IOException e) {
            throw new PkiException(file + " can't be read: " + reason(e), e);
        }
    }

    /** Copies a file, if it exists, to {@code replaced/NAME.N} in its folder, with mode 0600. */
    static void backUp(Path file) {
        if (!Files.exists(file)) {
            return;
        }
        try {
            Path folder = Files.createDirectories(file.resolveSibling("replaced"));
            for (int number = 1; ; number++) {
                Path kept = folder.resolve(file.getFileName() + "." + number);
                if (!Files.exists(kept)) {
                    keep(file, kept);
                    return;
                }
                if (Files.isRegularFile(file)
                        && Files.isRegularFile(kept)
                        && Files.mismatch(file, kept) < 0) {
                    return;
                }
            }
        } catch (IOException e) {
            throw new PkiException(file + " can't be backed up: " + reason(e), e);
        }
    }

    private static void keep(Path file, Path kept) throws IOException {
        if (Files.isDirectory(file)) {
            // Docker creates a directory in place of a mounted file that is missing.
            Platform.current().rename(file, kept);
            return;
        }
        byte[] content = bytes(file);
        Platform.current().createPrivate(kept);
        Files.write(kept, content, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
    }

    /** Writes a file completely or not at all. */
    static void write(Path file, String text, boolean secret) {
        commit(stage(file, text, secret), file);
    }

    /**
     * Writes a key and its certificate. Existing files are replaced only once both new ones are on
     * disk.
     */
    static void writePair(Path keyFile, KeyPair keys, Path file, X509Certificate certificate) {
        Path keyPart = stage(keyFile, pem(keys), true);
        Path part;
        try {
            part = stage(file, pem(certificate), false);
        } catch (PkiException e) {
            discard(keyPart, e);
            throw e;
        }
        commit(keyPart, keyFile);
        commit(part, file);
    }

    /** Waits until a staged version of the file is in place. A crash may have left one behind. */
    static void awaitCommit(Path file) {
        long end = System.nanoTime() + COMMIT_LIMIT_NANOS;
        while (Files.exists(staged(file)) && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(COMMIT_LIMIT_NANOS / 100);
        }
    }

    private static Path staged(Path file) {
        return file.resolveSibling(file.getFileName() + ".part");
    }

    private static Path stage(Path file, String text, boolean secret) {
        Path folder = file.getParent();
        Path part = staged(file);
        try {
            if (folder != null) {
                Files.createDirectories(folder);
            }
            Files.deleteIfExists(part);
            if (secret) {
                Platform.current().createPrivate(part);
            } else if (part.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.createFile(
                        part,
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rw-r--r--")));
            }

            Files.writeString(part, text, StandardCharsets.UTF_8);
            return part;
        } catch (IOException e) {
            PkiException failure = new PkiException(file + " can't be written: " + reason(e), e);
            discard(part, failure);
            throw failure;
        }
    }

    private static void commit(Path part, Path file) {
        try {
            Platform.current().rename(part, file);
        } catch (IOException e) {
            PkiException failure = new PkiException(file + " can't be written: " + reason(e), e);
            discard(part, failure);
            throw failure;
        }
    }

    private static void discard(Path file, PkiException why) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            why.addSuppressed(e);
        }
    }

    private static String reason(IOException e) {
        return switch (e) {
            case AccessDeniedException denied -> "permission denied";
            case NoSuchFileException missing -> "no such file or directory";
            case FileSystemException other when other.getReason() != null ->
                    String.valueOf(other.getReason());
            default -> String.valueOf(e.getMessage());
        };
    }
}
