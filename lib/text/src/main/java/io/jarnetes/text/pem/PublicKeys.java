package io.jarnetes.text.pem;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.EdECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.KeySpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.RSAPublicKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.List;

/** Public keys: read from DER, or derived from private keys. */
public final class PublicKeys {
    private static final int POINT_OF_SEC1 = 0xa1;
    private static final int UNCOMPRESSED = 4;

    private PublicKeys() {}

    /**
     * An RSA, EC or Ed25519 key as SubjectPublicKeyInfo (RFC 5280), or an RSA key in PKCS#1.
     *
     * @throws IllegalArgumentException saying what is wrong with it
     */
    public static PublicKey parse(byte[] der) {
        DerReader key = new DerReader(der).next(DerReader.SEQUENCE);
        if (key.isNext(DerReader.INTEGER)) {
            BigInteger modulus = new BigInteger(key.next().bytes());
            BigInteger exponent = new BigInteger(key.next(DerReader.INTEGER).bytes());
            return generate("RSA", new RSAPublicKeySpec(modulus, exponent));
        }
        return generate(PrivateKeys.algorithm(key), new X509EncodedKeySpec(der));
    }

    /**
     * A SubjectPublicKeyInfo and nothing else, of any type that Go's {@code ParsePKIXPublicKey}
     * knows; throws like {@link #parse}.
     */
    public static PublicKey parsePkix(byte[] der) {
        IllegalArgumentException malformed = new IllegalArgumentException("it isn't a valid key");
        // The JDK would also take indefinite lengths, and ignore bytes after the key.
        if (new DerReader(der).nextEncoded().length != der.length) {
            throw malformed;
        }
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
    static PublicKey derive(byte[] pkcs8) {
        return switch (PrivateKeys.parse(pkcs8)) {
            case RSAPrivateCrtKey rsa ->
                    generate(
                            "RSA", new RSAPublicKeySpec(rsa.getModulus(), rsa.getPublicExponent()));
            case ECPrivateKey ec ->
                    generate("EC", new ECPublicKeySpec(point(ec, pkcs8), ec.getParams()));
            case EdECPrivateKey edwards -> ofSeed(edwards.getBytes().orElseThrow());
            default -> throw new IllegalArgumentException("its public key can't be derived");
        };
    }

    private static PublicKey generate(String algorithm, KeySpec spec) {
        try {
            return KeyFactory.getInstance(algorithm).generatePublic(spec);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("it isn't a valid " + algorithm + " key", e);
        }
    }

    /** Most keys include their point (RFC 5915); for the others it is computed. */
    private static ECPoint point(ECPrivateKey key, byte[] pkcs8) {
        DerReader outer = new DerReader(pkcs8).next(DerReader.SEQUENCE);
        outer.next(DerReader.INTEGER);
        outer.next(DerReader.SEQUENCE);
        DerReader sec1 = outer.next(DerReader.OCTET_STRING).next(DerReader.SEQUENCE);
        while (sec1.hasNext()) {
            if (!sec1.isNext(POINT_OF_SEC1)) {
                sec1.next();
                continue;
            }
            // The first byte of a BIT STRING counts its unused bits.
            byte[] bits = sec1.next().next(DerReader.BIT_STRING).bytes();
            if (bits.length > 2 && bits[1] == UNCOMPRESSED) {
                int middle = 2 + (bits.length - 2) / 2;
                return new ECPoint(
                        new BigInteger(1, Arrays.copyOfRange(bits, 2, middle)),
                        new BigInteger(1, Arrays.copyOfRange(bits, middle, bits.length)));
            }
        }
        return CurvePoints.multiply(key.getParams(), key.getS());
    }

    /** The JDK's generator takes its random bytes as the private key, so it gets the known key. */
    private static PublicKey ofSeed(byte[] seed) {
        SecureRandom fixed =
                new SecureRandom() {
                    private static final long serialVersionUID = 1L;

                    @Override
                    public void nextBytes(byte[] target) {
                        System.arraycopy(seed, 0, target, 0, target.length);
                    }
                };
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
            generator.initialize(NamedParameterSpec.ED25519, fixed);
            return generator.generateKeyPair().getPublic();
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("its public key can't be derived", e);
        }
    }
}
