package io.jarnetes.text.pem;

import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.PSSParameterSpec;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;

/** Has the JDK verify signatures in structures that Bouncy Castle has read. */
public final class Signatures {

    private Signatures() {}

    /** Whether the key has signed these bytes. The caller decides which algorithms are safe. */
    public static boolean verify(
            AlgorithmIdentifier algorithm, PublicKey key, byte[] signed, byte[] signature)
            throws GeneralSecurityException {
        Signature verifier = Signature.getInstance(algorithm.getAlgorithm().getId());
        if (algorithm.getAlgorithm().equals(PKCSObjectIdentifiers.id_RSASSA_PSS)) {
            verifier.setParameter(pss(algorithm));
        }
        verifier.initVerify(key);
        verifier.update(signed);
        return verifier.verify(signature);
    }

    private static PSSParameterSpec pss(AlgorithmIdentifier algorithm)
            throws GeneralSecurityException {
        ASN1Encodable given = algorithm.getParameters();
        AlgorithmParameters parameters = AlgorithmParameters.getInstance("RSASSA-PSS");
        try {
            parameters.init(given == null ? new byte[0] : Der.bytes(given));
        } catch (IOException e) {
            throw new InvalidAlgorithmParameterException(e);
        }
        return parameters.getParameterSpec(PSSParameterSpec.class);
    }

    /** The JDK's name, such as {@code SHA256withRSA}; the identifier if it has none. */
    static String name(AlgorithmIdentifier algorithm) {
        String id = algorithm.getAlgorithm().getId();
        try {
            return Signature.getInstance(id)
                    .getProvider()
                    .getService("Signature", id)
                    .getAlgorithm();
        } catch (NoSuchAlgorithmException e) {
            return id;
        }
    }
}
