package io.jarnetes.etcd.storage.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import io.jarnetes.text.pem.Pem;
import io.jarnetes.text.pem.TlsException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import org.jspecify.annotations.Nullable;

/**
 * The keys that sign and verify tokens.
 *
 * @param algorithm the one algorithm that is accepted
 * @param signer null when only a public key was given
 * @param verifier checks signatures
 */
record JwtKeys(JWSAlgorithm algorithm, @Nullable JWSSigner signer, JWSVerifier verifier) {
    /**
     * Keys for a signing method.
     *
     * @param privateFile PEM, or for HS256, HS384 and HS512 the secret itself; null for none
     * @param publicFile PEM; null for none
     */
    static JwtKeys of(String method, byte @Nullable [] privateFile, byte @Nullable [] publicFile) {
        JWSAlgorithm algorithm = algorithm(method);
        try {
            if (JWSAlgorithm.Family.HMAC_SHA.contains(algorithm)) {
                if (privateFile == null || privateFile.length == 0) {
                    throw new AuthException(AuthException.Code.MISSING_KEY);
                }
                return new JwtKeys(
                        algorithm, new MACSigner(privateFile), new MACVerifier(privateFile));
            }
            return asymmetric(algorithm, privateFile, publicFile);
        } catch (TlsException e) {
            throw new IllegalArgumentException("--auth-token: " + e.getMessage(), e);
        } catch (JOSEException | ClassCastException e) {
            throw new IllegalArgumentException(
                    "--auth-token: the keys can't be used with sign-method " + method, e);
        }
    }

    private static JWSAlgorithm algorithm(String method) {
        JWSAlgorithm algorithm = JWSAlgorithm.parse(method);
        if (JWSAlgorithm.Family.HMAC_SHA.contains(algorithm)
                || JWSAlgorithm.Family.RSA.contains(algorithm)
                || algorithm.equals(JWSAlgorithm.ES256)
                || algorithm.equals(JWSAlgorithm.ES384)
                || algorithm.equals(JWSAlgorithm.ES512)
                || algorithm.equals(JWSAlgorithm.EdDSA)) {
            return algorithm;
        }
        throw new AuthException(AuthException.Code.INVALID_AUTH_METHOD);
    }

    private static JwtKeys asymmetric(
            JWSAlgorithm algorithm, byte @Nullable [] privateFile, byte @Nullable [] publicFile)
            throws JOSEException {
        KeyPair own =
                privateFile == null
                        ? null
                        : Pem.keyPair(new String(privateFile, UTF_8), "the priv-key file");
        PublicKey given =
                publicFile == null
                        ? null
                        : Pem.publicKey(new String(publicFile, UTF_8), "the pub-key file");
        if (own == null) {
            if (given == null) {
                throw new AuthException(AuthException.Code.MISSING_KEY);
            }
            return new JwtKeys(algorithm, null, verifier(given));
        }
        if (given != null && !given.equals(own.getPublic())) {
            throw new AuthException(AuthException.Code.KEY_MISMATCH);
        }
        return new JwtKeys(algorithm, signer(own.getPrivate()), verifier(own.getPublic()));
    }

    private static JWSSigner signer(PrivateKey key) throws JOSEException {
        return switch (key.getAlgorithm()) {
            case "RSA" -> new RSASSASigner(key);
            case "EC" -> new ECDSASigner((ECPrivateKey) key);
            default -> new EdDsa.Signer(key);
        };
    }

    private static JWSVerifier verifier(PublicKey key) throws JOSEException {
        return switch (key.getAlgorithm()) {
            case "RSA" -> new RSASSAVerifier((RSAPublicKey) key);
            case "EC" -> new ECDSAVerifier((ECPublicKey) key);
            default -> new EdDsa.Verifier(key);
        };
    }
}
