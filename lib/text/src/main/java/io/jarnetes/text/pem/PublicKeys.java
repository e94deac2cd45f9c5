package io.jarnetes.text.pem;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.EdECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.KeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.List;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPublicKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;

/** Public keys: read from DER, or derived from private keys. */
public final class PublicKeys {
    private PublicKeys() {}

    /**
     * An RSA, EC or Ed25519 key as SubjectPublicKeyInfo (RFC 5280), or an RSA key in PKCS#1.
     *
     * @throws IllegalArgumentException saying what is wrong with it
     */
    public static PublicKey parse(byte[] der) {
        ASN1Sequence key = Der.sequence(der);
        if (key.size() != 2) {
            throw new IllegalArgumentException("it isn't a valid key");
        }
        if (key.getObjectAt(0) instanceof ASN1Integer) {
            RSAPublicKey rsa = RSAPublicKey.getInstance(key);
            return generate("RSA", new RSAPublicKeySpec(rsa.getModulus(), rsa.getPublicExponent()));
        }
        return generate(SubjectPublicKeyInfo.getInstance(key));
    }

    /**
     * A SubjectPublicKeyInfo and nothing else, of any type that Go's {@code ParsePKIXPublicKey}
     * knows; throws like {@link #parse}.
     */
    public static PublicKey parsePkix(byte[] der) {
        IllegalArgumentException malformed = new IllegalArgumentException("it isn't a valid key");
        // The JDK would also take indefinite lengths, and ignore bytes after the key.
        var _ = Der.sequence(der);
        for (String algorithm : List.of("Ed25519", "EC", "RSA", "X25519", "DSA")) {
            try {
                return generate(algorithm, new X509EncodedKeySpec(der));
            } catch (RuntimeException e) {
                // Some of the JDK's parsers also throw unchecked exceptions for short keys.
                malformed.addSuppressed(e);
            }
        }
        throw malformed;
    }

    /** The public half of a private key; throws like {@link #parse}. */
    static PublicKey derive(PrivateKeyInfo key) {
        AlgorithmIdentifier algorithm = key.getPrivateKeyAlgorithm();
        return switch (PrivateKeys.parse(key)) {
            case RSAPrivateCrtKey rsa ->
                    generate(
                            "RSA", new RSAPublicKeySpec(rsa.getModulus(), rsa.getPublicExponent()));
            case ECPrivateKey ec ->
                    generate(new SubjectPublicKeyInfo(algorithm, point(algorithm, ec.getS())));
            case EdECPrivateKey edwards -> {
                var seed = new Ed25519PrivateKeyParameters(edwards.getBytes().orElseThrow());
                yield generate(
                        new SubjectPublicKeyInfo(algorithm, seed.generatePublicKey().getEncoded()));
            }
            default -> throw new IllegalArgumentException("its public key can't be derived");
        };
    }

    private static byte[] point(AlgorithmIdentifier algorithm, BigInteger secret) {
        X9ECParameters curve =
                algorithm.getParameters() instanceof ASN1ObjectIdentifier name
                        ? CustomNamedCurves.getByOID(name)
                        : null;
        if (curve == null) {
            throw new IllegalArgumentException("its elliptic curve isn't supported");
        }
        if (secret.signum() <= 0 || secret.compareTo(curve.getN()) >= 0) {
            throw new IllegalArgumentException("it isn't a valid EC key");
        }
        return new FixedPointCombMultiplier().multiply(curve.getG(), secret).getEncoded(false);
    }

    private static PublicKey generate(SubjectPublicKeyInfo key) {
        return generate(
                PrivateKeys.algorithm(key.getAlgorithm()), new X509EncodedKeySpec(Der.bytes(key)));
    }

    private static PublicKey generate(String algorithm, KeySpec spec) {
        try {
            return KeyFactory.getInstance(algorithm).generatePublic(spec);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("it isn't a valid " + algorithm + " key", e);
        }
    }
}
