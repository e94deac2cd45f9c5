package io.jarnetes.base.tls.p256;

import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidParameterException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGeneratorSpi;
import java.security.ProviderException;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.generators.ECKeyPairGenerator;
import org.bouncycastle.crypto.params.ECKeyGenerationParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.jspecify.annotations.Nullable;

/**
 * Generates the key on P-256 that the JDK offers in each TLS 1.3 handshake. After an exception from
 * any of these methods, the JDK turns to its next provider.
 */
final class P256KeyPairs extends KeyPairGeneratorSpi {
    private final ECKeyPairGenerator generator = new ECKeyPairGenerator();
    private @Nullable ECParameterSpec curve;

    @Override
    public void initialize(int bits, SecureRandom random) {
        throw new InvalidParameterException("a size doesn't name a curve");
    }

    @Override
    public void initialize(AlgorithmParameterSpec parameters, SecureRandom random)
            throws InvalidAlgorithmParameterException {
        if (!(parameters instanceof ECParameterSpec wanted && P256.is(wanted))) {
            throw new InvalidAlgorithmParameterException("the curve isn't P-256");
        }
        generator.init(new ECKeyGenerationParameters(P256.DOMAIN, random));
        curve = wanted;
    }

    @Override
    public KeyPair generateKeyPair() {
        if (curve == null) {
            throw new IllegalStateException("no curve was chosen");
        }
        AsymmetricCipherKeyPair pair = generator.generateKeyPair();
        var point = P256.forJdk(((ECPublicKeyParameters) pair.getPublic()).getQ());
        var secret = ((ECPrivateKeyParameters) pair.getPrivate()).getD();
        try {
            KeyFactory keys = KeyFactory.getInstance("EC");
            return new KeyPair(
                    keys.generatePublic(new ECPublicKeySpec(point, curve)),
                    keys.generatePrivate(new ECPrivateKeySpec(secret, curve)));
        } catch (GeneralSecurityException e) {
            throw new ProviderException("this Java has no keys on P-256", e);
        }
    }
}
