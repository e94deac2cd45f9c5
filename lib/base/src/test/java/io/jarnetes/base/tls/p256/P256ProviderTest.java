package io.jarnetes.base.tls.p256;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Security;
import java.security.Signature;
import java.security.SignatureException;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.crypto.signers.StandardDSAEncoding;
import org.junit.jupiter.api.Test;

/** The provider beside the JDK's own. No test here installs it. */
class P256ProviderTest {
    private static final String ECDSA = "SHA256withECDSA";
    private static final byte[] TEXT = "text".getBytes(UTF_8);

    private final Provider ours = new P256Provider();
    private final Provider jdk = Security.getProvider("SunEC");
    private final KeyPair pair = generate("secp256r1");
    private final ECParameterSpec curve = ((ECPublicKey) pair.getPublic()).getParams();

    P256ProviderTest() throws GeneralSecurityException {}

    private static KeyPair generate(String curve) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", "SunEC");
        generator.initialize(new ECGenParameterSpec(curve));
        return generator.generateKeyPair();
    }

    private static byte[] sign(Provider provider, KeyPair pair) throws GeneralSecurityException {
        Signature signer = Signature.getInstance(ECDSA, provider);
        signer.initSign(pair.getPrivate());
        signer.update(TEXT);
        return signer.sign();
    }

    private static boolean accepts(Provider provider, PublicKey key, byte[] text, byte[] signature)
            throws GeneralSecurityException {
        Signature verifier = Signature.getInstance(ECDSA, provider);
        verifier.initVerify(key);
        verifier.update(text);
        try {
            return verifier.verify(signature);
        } catch (SignatureException e) {
            return false;
        }
    }

    private static byte[] der(BigInteger... numbers) throws IOException {
        return new DERSequence(
                        Arrays.stream(numbers).map(ASN1Integer::new).toArray(ASN1Integer[]::new))
                .getEncoded();
    }

    @Test
    void eachAcceptsTheOthersSignaturesAndKeys() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", ours);
        generator.initialize(curve);
        KeyPair made = generator.generateKeyPair();
        assertThat(made.getPublic()).isNotEqualTo(generator.generateKeyPair().getPublic());
        for (KeyPair keys : List.of(pair, made)) {
            assertThat(accepts(jdk, keys.getPublic(), TEXT, sign(ours, keys))).isTrue();
            assertThat(accepts(ours, keys.getPublic(), TEXT, sign(jdk, keys))).isTrue();
        }
    }

    @Test
    void aSignatureHoldsOnlyForItsTextAndKey() throws Exception {
        byte[] signature = sign(jdk, pair);
        assertThat(accepts(ours, pair.getPublic(), new byte[1], signature)).isFalse();
        assertThat(accepts(ours, generate("secp256r1").getPublic(), TEXT, signature)).isFalse();
    }

    @Test
    void damagedSignaturesAreRefused() throws Exception {
        byte[] good = sign(jdk, pair);
        BigInteger order = curve.getOrder();
        BigInteger[] numbers = StandardDSAEncoding.INSTANCE.decode(order, good);
        BigInteger r = numbers[0];
        BigInteger s = numbers[1];
        assertThat(der(r, s)).isEqualTo(good);
        List<byte[]> damaged =
                new ArrayList<>(
                        List.of(
                                der(BigInteger.ZERO, BigInteger.ZERO),
                                der(r, BigInteger.ZERO),
                                der(order, order),
                                der(r.add(order), s),
                                der(r, s.add(order)),
                                der(r, s.negate()),
                                der(r),
                                der(r, s, s),
                                Arrays.copyOf(good, good.length + 1)));
        for (int i = 0; i < good.length; i++) {
            damaged.add(Arrays.copyOf(good, i));
            byte[] changed = good.clone();
            changed[i] ^= 1;
            damaged.add(changed);
        }
        for (byte[] signature : damaged) {
            assertThat(accepts(ours, pair.getPublic(), TEXT, signature))
                    .as(Arrays.toString(signature))
                    .isFalse();
        }
    }

    @Test
    void invalidKeysAreRefused() throws Exception {
        KeyFactory keys = KeyFactory.getInstance("EC");
        Signature signature = Signature.getInstance(ECDSA, ours);
        ECPoint good = ((ECPublicKey) pair.getPublic()).getW();
        BigInteger prime = P256.DOMAIN.getCurve().getField().getCharacteristic();
        for (ECPoint point :
                List.of(
                        new ECPoint(good.getAffineX(), good.getAffineY().add(BigInteger.ONE)),
                        new ECPoint(BigInteger.ZERO, BigInteger.ZERO),
                        new ECPoint(prime, good.getAffineY()))) {
            PublicKey key = keys.generatePublic(new ECPublicKeySpec(point, curve));
            assertThatThrownBy(() -> signature.initVerify(key))
                    .isInstanceOf(InvalidKeyException.class);
        }
        for (BigInteger secret : List.of(BigInteger.ZERO, curve.getOrder())) {
            var key = keys.generatePrivate(new ECPrivateKeySpec(secret, curve));
            assertThatThrownBy(() -> signature.initSign(key))
                    .isInstanceOf(InvalidKeyException.class);
        }
    }

    @Test
    void otherCurvesAreLeftToTheJdk() throws Exception {
        KeyPair other = generate("secp384r1");
        Signature signature = Signature.getInstance(ECDSA, ours);
        assertThatThrownBy(() -> signature.initSign(other.getPrivate()))
                .hasMessage("the key isn't for P-256");
        assertThatThrownBy(() -> signature.initVerify(other.getPublic()))
                .hasMessage("the key isn't for P-256");
        ECParameterSpec parameters = ((ECPublicKey) other.getPublic()).getParams();
        assertThatThrownBy(() -> KeyPairGenerator.getInstance("EC", ours).initialize(parameters))
                .isInstanceOf(InvalidAlgorithmParameterException.class);
    }

    @Test
    void aJvmThatDoesNotAskKeepsItsProviders() {
        P256Provider.installIfAsked();
        assertThat(Security.getProvider(ours.getName())).isNull();
    }
}
