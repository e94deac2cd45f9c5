package io.jarnetes.text.pem;

import java.math.BigInteger;
import java.security.spec.ECFieldFp;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;

/**
 * The public point of a private key, for the rare files that hold only the private number. The time
 * it takes depends on the key, so use it only for keys from local files.
 */
final class CurvePoints {

    private static final BigInteger TWO = BigInteger.TWO;
    private static final BigInteger THREE = BigInteger.valueOf(3);

    private CurvePoints() {}

    /** The generator of a curve, times {@code factor}, by doubling and adding. */
    static ECPoint multiply(ECParameterSpec curve, BigInteger factor) {
        if (!(curve.getCurve().getField() instanceof ECFieldFp field)) {
            throw new IllegalArgumentException("its elliptic curve isn't supported");
        }
        BigInteger prime = field.getP();
        BigInteger a = curve.getCurve().getA();
        ECPoint sum = ECPoint.POINT_INFINITY;
        for (int bit = factor.bitLength() - 1; bit >= 0; bit--) {
            sum = add(sum, sum, a, prime);
            if (factor.testBit(bit)) {
                sum = add(sum, curve.getGenerator(), a, prime);
            }
        }
        return sum;
    }

    private static ECPoint add(ECPoint p, ECPoint q, BigInteger a, BigInteger prime) {
        if (p.equals(ECPoint.POINT_INFINITY)) {
            return q;
        }
        if (q.equals(ECPoint.POINT_INFINITY)) {
            return p;
        }
        BigInteger px = p.getAffineX();
        BigInteger py = p.getAffineY();
        BigInteger over;
        BigInteger under;
        if (!px.equals(q.getAffineX())) {
            over = q.getAffineY().subtract(py);
            under = q.getAffineX().subtract(px);
        } else if (py.equals(q.getAffineY()) && py.signum() != 0) {
            over = px.multiply(px).multiply(THREE).add(a);
            under = py.multiply(TWO);
        } else {
            return ECPoint.POINT_INFINITY;
        }
        BigInteger slope = over.multiply(under.modInverse(prime)).mod(prime);
        BigInteger x = slope.multiply(slope).subtract(px).subtract(q.getAffineX()).mod(prime);
        return new ECPoint(x, slope.multiply(px.subtract(x)).subtract(py).mod(prime));
    }
}
