package io.jarnetes.text.pem;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.List;
import java.util.function.Predicate;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.jspecify.annotations.Nullable;

/** Whether a private key belongs to a certificate, in the words of Go's {@code tls.X509KeyPair}. */
public final class KeyMatch {
    private KeyMatch() {}

    /**
     * The first private key of a text in PEM. The two names are for errors.
     *
     * @throws TlsException when there is none, or it is another certificate's
     */
    public static PrivateKey keyOf(
            X509Certificate certificate, String certificateName, String text, String keyName) {
        PrivateKeyInfo pkcs8 = Pem.pkcs8(text, keyName);
        PrivateKey key = Pem.key(pkcs8, keyName);
        String mismatch = mismatch(certificate.getPublicKey(), key, pkcs8);
        if (mismatch != null) {
            throw new TlsException(
                    mismatch + ": certificate " + certificateName + ", key " + keyName);
        }
        return key;
    }

    /**
     * What is wrong with a certificate and its key in PEM; null if they can be used together.
     *
     * @param certificates only the first one is checked
     */
    public static @Nullable String complaint(String certificates, String key) {
        List<Pem.Block> chain = Pem.blocks(certificates);
        Pem.Block first = find(chain, Pem.Block::isCertificate);
        if (first == null) {
            return "tls: failed to find "
                    + (chain.isEmpty()
                            ? "any PEM data in certificate input"
                            : chain.size() == 1 && chain.getFirst().isPrivateKey()
                                    ? "certificate PEM data in certificate input, but did find a"
                                            + " private key; PEM inputs may have been switched"
                                    : "\"CERTIFICATE\" PEM block in certificate input after"
                                            + " skipping PEM blocks of the following types: "
                                            + labels(chain));
        }
        List<Pem.Block> keys = Pem.blocks(key);
        Pem.Block secret = find(keys, Pem.Block::isPrivateKey);
        if (secret == null) {
            return keys.isEmpty()
                    ? "tls: failed to find any PEM data in key input"
                    : keys.size() == 1 && keys.getFirst().isCertificate()
                            ? "tls: found a certificate rather than a key in the PEM for the"
                                    + " private key"
                            : "tls: failed to find PEM block with type ending in \"PRIVATE KEY\""
                                    + " in key input after skipping PEM blocks of the following"
                                    + " types: "
                                    + labels(keys);
        }
        PublicKey certified = first.certificate().map(X509Certificate::getPublicKey).orElse(null);
        if (certified == null) {
            return "x509: malformed certificate";
        }
        try {
            PrivateKeyInfo pkcs8 = PrivateKeys.pkcs8(secret.der());
            return mismatch(certified, PrivateKeys.parse(pkcs8), pkcs8);
        } catch (IllegalArgumentException e) {
            return "tls: failed to parse private key";
        }
    }

    private static Pem.@Nullable Block find(List<Pem.Block> blocks, Predicate<Pem.Block> which) {
        return blocks.stream().filter(which).findFirst().orElse(null);
    }

    private static String labels(List<Pem.Block> blocks) {
        return blocks.stream().map(Pem.Block::label).collect(joining(" ", "[", "]"));
    }

    /**
     * Null if the keys are a pair.
     *
     * @param pkcs8 the private key as it was read
     */
    private static @Nullable String mismatch(
            PublicKey certified, PrivateKey key, PrivateKeyInfo pkcs8) {
        if (!type(certified.getAlgorithm()).equals(type(key.getAlgorithm()))) {
            return "tls: private key type does not match public key type";
        }
        boolean pair =
                certified instanceof RSAKey left && key instanceof RSAKey right
                        ? left.getModulus().equals(right.getModulus())
                        : holds(pkcs8, certified) || derives(pkcs8, certified);
        return pair ? null : "tls: private key does not match public key";
    }

    /** The JDK has two names for the algorithm of elliptic-curve keys. */
    private static String type(String algorithm) {
        return algorithm.equals("EdDSA") ? "Ed25519" : algorithm;
    }

    /**
     * Whether the private key's file also holds this public key, as openssl and Go write it (RFC
     * 5915). Comparing the two avoids computing on the curve at a program's start.
     */
    private static boolean holds(PrivateKeyInfo pkcs8, PublicKey certified) {
        try {
            return certified.getAlgorithm().equals("EC")
                    && SubjectPublicKeyInfo.getInstance(certified.getEncoded())
                            .getPublicKeyData()
                            .equals(
                                    ECPrivateKey.getInstance(pkcs8.parsePrivateKey())
                                            .getPublicKey());
        } catch (IOException | RuntimeException e) {
            // The JDK has accepted the key without reading this optional field.
            return false;
        }
    }

    private static boolean derives(PrivateKeyInfo pkcs8, PublicKey certified) {
        try {
            return PublicKeys.derive(pkcs8).equals(certified);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
