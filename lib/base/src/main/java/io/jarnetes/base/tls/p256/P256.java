package io.jarnetes.base.tls.p256;

import java.math.BigInteger;
import java.security.spec.ECFieldFp;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.EllipticCurve;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.math.ec.ECCurve;

/** The curve in Bouncy Castle's types, and their translation to the JDK's. */
final class P256 {
    static final ECDomainParameters DOMAIN =
            new ECDomainParameters(CustomNamedCurves.getByName("secp256r1"));

    private P256() {}

    /** Whether these are the parameters of P-256. */
    static boolean is(ECParameterSpec parameters) {
        ECCurve ours = DOMAIN.getCurve();
        EllipticCurve curve = parameters.getCurve();
        return curve.getField() instanceof ECFieldFp field
                && field.getP().equals(ours.getField().getCharacteristic())
                && curve.getA().equals(ours.getA().toBigInteger())
                && curve.getB().equals(ours.getB().toBigInteger())
                && parameters.getGenerator().equals(forJdk(DOMAIN.getG()))
                && parameters.getOrder().equals(DOMAIN.getN())
                && BigInteger.valueOf(parameters.getCofactor()).equals(DOMAIN.getH());
    }

    /** Converts a point, which must be normalised. The point of a key always is. */
    static ECPoint forJdk(org.bouncycastle.math.ec.ECPoint point) {
        return new ECPoint(
                point.getAffineXCoord().toBigInteger(), point.getAffineYCoord().toBigInteger());
    }
}
