package io.jarnetes.text.pem;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Map;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/** Private keys in DER. */
final class PrivateKeys {

    /** The JDK's names of algorithms, by their object identifiers. */
    private static final Map<String, String> ALGORITHMS =
            Map.of(
                    "1.2.840.113549.1.1.1", "RSA",
                    "1.2.840.10045.2.1", "EC",
                    "1.3.101.112", "Ed25519");

    private PrivateKeys() {}

    /**
     * Reads PKCS#8, PKCS#1 or SEC 1. As in Go, the bytes decide which form a key has. Bouncy
     * Castle's {@code PEMParser} would go by the label of the block.
     *
     * @throws IllegalArgumentException saying what is wrong with it
     */
    static PrivateKeyInfo pkcs8(byte[] der) {
        ASN1Sequence key = Der.sequence(der);
        try {
            return switch (key.getObjectAt(1)) {
                case ASN1Sequence _ -> PrivateKeyInfo.getInstance(key);
                case ASN1Integer _ ->
                        new PrivateKeyInfo(
                                new AlgorithmIdentifier(
                                        PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
                                key);
                default -> {
                    ASN1Encodable curve = ECPrivateKey.getInstance(key).getParametersObject();
                    yield new PrivateKeyInfo(
                            new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, curve),
                            key);
                }
            };
        } catch (IOException | RuntimeException e) {
            // Bouncy Castle reports malformed input with many kinds of unchecked exceptions.
            throw new IllegalArgumentException("it isn't in PKCS#8, PKCS#1 or SEC 1", e);
        }
    }

    /**
     * @throws IllegalArgumentException saying what is wrong with it
     */
    static PrivateKey parse(PrivateKeyInfo key) {
        String algorithm = algorithm(key.getPrivateKeyAlgorithm());
        try {
            return KeyFactory.getInstance(algorithm)
                    .generatePrivate(new PKCS8EncodedKeySpec(Der.bytes(key)));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            // Java 27 throws the latter for a damaged EC key.
            String limit = algorithm.equals("RSA") ? " with two primes" : "";
            throw new IllegalArgumentException("it isn't a valid " + algorithm + " key" + limit, e);
        }
    }

    /** The JDK's name for the algorithm of a private or public key. */
    static String algorithm(AlgorithmIdentifier identifier) {
        String algorithm = ALGORITHMS.get(identifier.getAlgorithm().getId());
        if (algorithm == null) {
            throw new IllegalArgumentException("it is neither an RSA, an EC nor an Ed25519 key");
        }
        return algorithm;
    }
}
