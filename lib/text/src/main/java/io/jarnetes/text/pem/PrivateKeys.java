package io.jarnetes.text.pem;

import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import java.util.Map;

/**
 * Private keys in DER. As in Go, the bytes and not the label of the PEM block decide which of the
 * three forms a key has (PKCS#8, PKCS#1 or SEC 1).
 */
final class PrivateKeys {

    private static final HexFormat HEX = HexFormat.of();

    /** AlgorithmIdentifier of rsaEncryption, whose parameters are NULL. */
    private static final byte[] RSA_ALGORITHM = HEX.parseHex("300d06092a864886f70d0101010500");

    /** The object identifier id-ecPublicKey with its tag and length. */
    private static final byte[] EC_PUBLIC_KEY = HEX.parseHex("06072a8648ce3d0201");

    private static final byte[] VERSION_0 = {DerReader.INTEGER, 1, 0};
    private static final int CURVE_OF_SEC1 = 0xa0;

    /** The JDK's names of algorithms, by the content of their object identifiers. */
    private static final Map<String, String> ALGORITHMS =
            Map.of(
                    "2a864886f70d010101", "RSA",
                    "2a8648ce3d0201", "EC",
                    "2b6570", "Ed25519");

    private PrivateKeys() {}

    /**
     * Converts a key in any of the three forms to PKCS#8 (RFC 5208).
     *
     * @throws IllegalArgumentException saying what is wrong with it
     */
    static byte[] pkcs8(byte[] der) {
        DerReader key = new DerReader(der).next(DerReader.SEQUENCE);
        key.next(DerReader.INTEGER);
        if (key.isNext(DerReader.SEQUENCE)) {
            return der;
        }
        if (key.isNext(DerReader.INTEGER)) {
            return wrap(RSA_ALGORITHM, der);
        }
        key.next(DerReader.OCTET_STRING);
        if (!key.isNext(CURVE_OF_SEC1)) {
            throw new IllegalArgumentException("it is an EC key that doesn't name its curve");
        }
        byte[] curve = key.next().bytes();
        ByteArrayOutputStream algorithm = new ByteArrayOutputStream();
        algorithm.writeBytes(EC_PUBLIC_KEY);
        algorithm.writeBytes(curve);
        return wrap(der(DerReader.SEQUENCE, algorithm.toByteArray()), der);
    }

    /**
     * @throws IllegalArgumentException saying what is wrong with it
     */
    static PrivateKey parse(byte[] pkcs8) {
        DerReader key = new DerReader(pkcs8).next(DerReader.SEQUENCE);
        key.next(DerReader.INTEGER);
        String algorithm = algorithm(key);
        try {
            return KeyFactory.getInstance(algorithm)
                    .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            // Java 27 throws the latter for a damaged EC key.
            throw new IllegalArgumentException("it isn't a valid " + algorithm + " key", e);
        }
    }

    /** Reads the AlgorithmIdentifier that comes next in a private or public key. */
    static String algorithm(DerReader key) {
        String algorithm =
                ALGORITHMS.get(HEX.formatHex(key.next(DerReader.SEQUENCE).next().bytes()));
        if (algorithm == null) {
            throw new IllegalArgumentException("it is neither an RSA, an EC nor an Ed25519 key");
        }
        return algorithm;
    }

    private static byte[] wrap(byte[] algorithm, byte[] key) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(VERSION_0);
        body.writeBytes(algorithm);
        body.writeBytes(der(DerReader.OCTET_STRING, key));
        return der(DerReader.SEQUENCE, body.toByteArray());
    }

    private static byte[] der(int tag, byte[] content) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        int length = content.length;
        if (length < 0x80) {
            out.write(length);
        } else if (length < 0x100) {
            out.write(0x81);
            out.write(length);
        } else {
            out.write(0x82);
            out.write(length >> 8);
            out.write(length);
        }
        out.writeBytes(content);
        return out.toByteArray();
    }
}
