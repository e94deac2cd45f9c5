package io.jarnetes.base.tls.p256;

import java.io.IOException;
import java.math.BigInteger;
import java.security.InvalidKeyException;
import java.security.InvalidParameterException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.ProviderException;
import java.security.PublicKey;
import java.security.SignatureException;
import java.security.SignatureSpi;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECPoint;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.ParametersWithRandom;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.StandardDSAEncoding;

/**
 * ECDSA with SHA-256 on P-256. Bouncy Castle checks that a public key is on the curve, that a
 * signature is strict DER, and that all numbers are in range. After an {@link InvalidKeyException},
 * the JDK turns to its next provider.
 */
final class P256Signature extends SignatureSpi {
    private final ECDSASigner ecdsa = new ECDSASigner();
    private final MessageDigest digest;

    P256Signature() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new ProviderException("this Java has no SHA-256", e);
        }
    }

    @Override
    protected void engineInitVerify(PublicKey key) throws InvalidKeyException {
        if (!(key instanceof ECPublicKey ec && P256.is(ec.getParams()))) {
            throw new InvalidKeyException("the key isn't for P-256");
        }
        ECPoint given = ec.getW();
        try {
            var point = P256.DOMAIN.getCurve().createPoint(given.getAffineX(), given.getAffineY());
            ecdsa.init(false, new ECPublicKeyParameters(point, P256.DOMAIN));
        } catch (IllegalArgumentException e) {
            throw new InvalidKeyException("the key isn't a point on P-256", e);
        }
        digest.reset();
    }

    @Override
    protected void engineInitSign(PrivateKey key) throws InvalidKeyException {
        if (!(key instanceof ECPrivateKey ec && P256.is(ec.getParams()))) {
            throw new InvalidKeyException("the key isn't for P-256");
        }
        try {
            var secret = new ECPrivateKeyParameters(ec.getS(), P256.DOMAIN);
            ecdsa.init(true, new ParametersWithRandom(secret, appRandom));
        } catch (IllegalArgumentException e) {
            throw new InvalidKeyException("the key is out of range for P-256", e);
        }
        digest.reset();
    }

    @Override
    protected void engineUpdate(byte next) {
        digest.update(next);
    }

    @Override
    protected void engineUpdate(byte[] bytes, int from, int length) {
        digest.update(bytes, from, length);
    }

    @Override
    protected byte[] engineSign() throws SignatureException {
        BigInteger[] numbers = ecdsa.generateSignature(digest.digest());
        try {
            return StandardDSAEncoding.INSTANCE.encode(ecdsa.getOrder(), numbers[0], numbers[1]);
        } catch (IOException e) {
            throw new SignatureException("the signature can't be encoded", e);
        }
    }

    @Override
    protected boolean engineVerify(byte[] signature) throws SignatureException {
        byte[] hash = digest.digest();
        BigInteger[] numbers;
        try {
            numbers = StandardDSAEncoding.INSTANCE.decode(ecdsa.getOrder(), signature);
        } catch (IOException | RuntimeException e) {
            // Bouncy Castle throws several unchecked exceptions for malformed input.
            throw new SignatureException("Invalid encoding for signature", e);
        }
        return ecdsa.verifySignature(hash, numbers[0], numbers[1]);
    }

    @Override
    @Deprecated
    protected void engineSetParameter(String name, Object value) {
        throw new InvalidParameterException("ECDSA has no parameter " + name);
    }

    @Override
    @Deprecated
    protected Object engineGetParameter(String name) {
        throw new InvalidParameterException("ECDSA has no parameter " + name);
    }
}
